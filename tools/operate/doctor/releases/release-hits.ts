import type { Layout } from '../../../model/known-issues/failovers.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { IssueHit } from './known-issues.ts';

export type Settings = NonNullable<NonNullable<KnownIssue['avoid']>['settings']>;

/** A change without which a new release would read the files differently. */
export type Migration = 'accounts' | 'synchronous-master';

/** The known issues that one release has with the user's files. */
export interface ReleaseHits {
  readonly version: string;
  /** For the files as a runbook leaves them, with `migrations` and `assumed`. */
  readonly hits: readonly IssueHit[];
  /** True if it precedes the release that the user runs. */
  readonly isOlder?: boolean;
  /** The settings that the files lack, and that prevent or reduce the harm of some issues. */
  readonly settings: Settings;
  /** The advised settings that a runbook for this release adds to the files. */
  readonly assumed: Settings;
  /**
   * The measured layout that the files have once `assumed` is applied. Null if none, and absent outside controller
   * mode.
   */
  readonly layout?: Layout | null;
  /** What the user runs now. */
  readonly current: Pick<ReleaseHits, 'version' | 'hits'>;
  readonly migrations: readonly Migration[];
  /** True if a broker in controller mode lacks `SYNC_FLUSH`. It is advised, although no known issue names it. */
  readonly lacksSyncFlush?: boolean;
}
