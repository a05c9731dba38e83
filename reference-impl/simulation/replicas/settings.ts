import type { Random } from '../../base/random.ts';

/** The broker settings and the kinds of faults of one schedule. */
export interface ScheduleSettings {
  readonly flushDiskType: 'ASYNC_FLUSH' | 'SYNC_FLUSH';
  readonly allAckInSyncStateSet: boolean;
  /** Mostly 1, which is cheaper. Raft has a simulation of its own. */
  readonly controllerCount: 1 | 3;
  readonly losesPower: boolean;
  /** Whether a replica may lose power while another has not recovered from a power loss. */
  readonly overlapsPowerLosses: boolean;
  /** Whether old segments are deleted. Such a schedule has no pending messages, which would expire too. */
  readonly expires: boolean;
  /** Whether the last replica starts only after the faults. */
  readonly addsReplica: boolean;
  /** Whether the group must first acknowledge messages without one of its replicas, after the faults. */
  readonly keepsOneDown: boolean;
}

/** Each value is drawn independently, so that no combination is avoided. */
export function drawSettings(random: Random): ScheduleSettings {
  const percent = (chance: number) => random.int(100) < chance;
  return {
    flushDiskType: percent(75) ? 'ASYNC_FLUSH' : 'SYNC_FLUSH',
    allAckInSyncStateSet: percent(90),
    controllerCount: percent(25) ? 3 : 1,
    losesPower: percent(75),
    overlapsPowerLosses: percent(20),
    expires: percent(30),
    addsReplica: percent(20),
    keepsOneDown: percent(50),
  };
}
