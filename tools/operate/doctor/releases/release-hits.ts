import type { MeasuredLayout } from '../../../model/known-issues/failovers.ts';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { ApplicableIssue } from './known-issues.ts';

export type AdvisedSettings = NonNullable<NonNullable<KnownIssue['avoid']>['settings']>;

/**
 * A configuration change that an upgrade requires, because the new release would otherwise interpret the files
 * differently.
 */
export type RequiredMigration = 'accounts' | 'synchronous-master';

/** The known issues that one release has with the user's files. */
export interface ReleaseIssues {
  readonly version: string;
  /** The issues that apply to the files after a runbook has applied `migrations` and `assumed`. */
  readonly hits: readonly ApplicableIssue[];
  /** True if this release is older than the release that the user runs. */
  readonly isOlder?: boolean;
  /** The settings that the files lack, and that prevent or reduce the harm of some issues. */
  readonly settings: AdvisedSettings;
  /** The advised settings that a runbook for this release adds to the files. */
  readonly assumed: AdvisedSettings;
  /**
   * The layout of the failover measurements that the files match once `assumed` is applied. Null if they match none,
   * and absent outside controller mode.
   */
  readonly layout?: MeasuredLayout | null;
  /** The release that the user runs now, and its issues. */
  readonly current: Pick<ReleaseIssues, 'version' | 'hits'>;
  readonly migrations: readonly RequiredMigration[];
  /**
   * True if a broker in controller mode does not use `SYNC_FLUSH`. That setting is advised, although it is not the
   * workaround of any known issue.
   */
  readonly lacksSyncFlush?: boolean;
}
