import type { Layout } from '../../../model/known-issues/failovers.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { IssueHit } from './known-issues.ts';

export type Settings = NonNullable<NonNullable<KnownIssue['avoid']>['settings']>;

/** A change without which a new release would read the files differently. */
export type Migration = 'accounts' | 'synchronous-master';

/** The known issues that one release has with the user's files. */
export interface ReleaseHits {
  readonly version: string;
  readonly hits: readonly IssueHit[];
  /** True if choosing it is not an upgrade. */
  readonly isOlder?: boolean;
  /** The settings that the files lack, and that prevent or reduce the harm of some issues. */
  readonly settings: Settings;
  /** The measured layout that the files have once `settings` are applied. Null if none, and absent outside controller mode. */
  readonly layout?: Layout | null;
  /** What the user runs now. */
  readonly current: Pick<ReleaseHits, 'version' | 'hits'>;
  readonly migrations: readonly Migration[];
  /** True if a broker in controller mode lacks `SYNC_FLUSH`. It is advised, although no known issue names it. */
  readonly lacksSyncFlush?: boolean;
}
