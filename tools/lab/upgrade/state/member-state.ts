import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../targets/target.ts';
import type { SiteMember } from '../site.ts';
import type { StoreContents } from './store-contents.ts';

export interface SettingsAndTarget {
  readonly settings: Settings;
  readonly target: Target;
}

/**
 * The planned state of one server at one point of a plan. `settings` and `target` are those that it will use at its
 * next start.
 */
export interface MemberState extends SettingsAndTarget, StoreContents {
  /** The settings and target that the running process uses. Null while it is stopped. */
  readonly process: SettingsAndTarget | null;
  /** True if a step has switched the member to the new release, or an earlier upgrade has and the plan may undo that. */
  readonly isSwitched: boolean;
  /** The number of the step that backed up the store; null if there is no backup. */
  readonly backedUpAt: number | null;
  /** True if a step has removed or replaced the log since the last start, and the new one may be shorter. */
  readonly hasLostLog: boolean;
  /** True if the replica started without queues, and no step has shown that it has its log and its queues. */
  readonly isRefilling: boolean;
  /** True if a step has checked the process since its last start. */
  readonly isChecked: boolean;
  /** True if a fault of the rehearsal has killed the process. The runbook has no command that does this. */
  readonly isKilled: boolean;
  /** True if a step has stopped the server for good. */
  readonly isRetired: boolean;
  /** True if the replica has caught up since its last start. */
  readonly isInSync: boolean;
  /**
   * Set if the replica's log may end before the start of its group's first epoch. The value is the number of the last
   * step before which the replica could have fallen behind.
   */
  readonly behindSince: number | null;
  /** True if `forbid writes` has backed up the configuration file. */
  readonly hasConfBackup: boolean;
}

/**
 * The planned state of every process before and after one step. The states were computed once, when the script was
 * built.
 */
export interface StepStates {
  before(member: SiteMember): MemberState;
  after(member: SiteMember): MemberState;
}
