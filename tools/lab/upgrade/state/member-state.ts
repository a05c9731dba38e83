import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../targets/target.ts';
import type { SiteMember } from '../site.ts';

export interface SettingsAndTarget {
  readonly settings: Settings;
  readonly target: Target;
}

/**
 * The planned state of one server at one point of a plan. `settings` and `target` are those that it will use at its
 * next start.
 */
export interface MemberState extends SettingsAndTarget {
  /** The settings and target that the running process uses. Null while it is stopped. */
  readonly process: SettingsAndTarget | null;
  /** True if a step has switched the member to the new release. */
  readonly isSwitched: boolean;
  readonly store: 'plain' | 'dledger' | 'empty';
  readonly hasTopics: boolean;
  readonly hasBackup: boolean;
  /** True if a broker's epochs, or a controller's data, are in the format of releases up to 5.1.0. */
  readonly hasOldRecords: boolean;
  /** True if the broker has an epoch file. */
  readonly hasEpochs: boolean;
  /** True if the controller has the records of the broker groups in the folder that it reads. */
  readonly hasRecords: boolean;
  /** True if a step has shown that this replica's commit log contains everything in the master's. */
  readonly isAligned: boolean;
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
