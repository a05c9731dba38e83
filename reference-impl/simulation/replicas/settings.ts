import type { Random } from '../../base/random.ts';

/** The broker settings and the kinds of faults of one schedule. */
export interface ScheduleSettings {
  readonly flushDiskType: 'ASYNC_FLUSH' | 'SYNC_FLUSH';
  readonly allAckInSyncStateSet: boolean;
  /**
   * The number of controllers. Most schedules use 1, which is cheaper, because Raft is tested by a separate simulation.
   */
  readonly controllerCount: 1 | 3;
  readonly losesPower: boolean;
  /** Whether a replica may lose power while another has not recovered from a power loss. */
  readonly overlapsPowerLosses: boolean;
  /**
   * Whether old segments are deleted. Such a schedule sends no timer, transactional or POP messages, because pending
   * messages would expire too.
   */
  readonly expires: boolean;
  /** Whether the group's last replica is started only after the fault injection has ended. */
  readonly addsReplica: boolean;
  /**
   * Whether one replica is kept down for a while after the faults. The group must acknowledge messages without it
   * before it is restarted.
   */
  readonly keepsOneDown: boolean;
}

/**
 * Chooses the settings of a schedule at random. Each value is chosen independently, so that every combination can
 * occur.
 */
export function randomScheduleSettings(random: Random): ScheduleSettings {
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
