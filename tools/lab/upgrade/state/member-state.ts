import type { Settings } from '../../../base/input/settings-file.ts';
import type { Target } from '../../targets/target.ts';
import type { SiteMember } from '../site.ts';

export interface Setup {
  readonly settings: Settings;
  readonly target: Target;
}

/** `settings` and `target` are those of the next start. */
export interface MemberState extends Setup {
  /** What the process runs with; null while it is stopped. */
  readonly process: Setup | null;
  /** A step has switched the member to the new release. */
  readonly isSwitched: boolean;
  readonly store: 'plain' | 'dledger' | 'empty';
  readonly hasTopics: boolean;
  readonly hasBackup: boolean;
  /** The epochs of a broker, or the data of a controller, as releases up to 5.1.0 write them. */
  readonly hasOldRecords: boolean;
  /** A broker has an epoch file. */
  readonly hasEpochs: boolean;
  /** A controller has the records of the groups, in the folder that it reads. */
  readonly hasRecords: boolean;
  /** A step has shown that the log has everything that the master's has. */
  readonly isAligned: boolean;
  /** A step has checked the process since its last start. */
  readonly isChecked: boolean;
  /** A fault of the rehearsal has ended the process, which no command of the runbook does. */
  readonly isKilled: boolean;
  /** The replica has caught up since its last start. */
  readonly isInSync: boolean;
  /** If the log may end before the first epoch of its group, the last step before which it could fall behind. */
  readonly behindSince: number | null;
  /** `forbid writes` has backed up the configuration. */
  readonly hasConfBackup: boolean;
}

/** The state of every process around one step. Each was computed once, when the script was built. */
export interface StepStates {
  before(member: SiteMember): MemberState;
  after(member: SiteMember): MemberState;
}
