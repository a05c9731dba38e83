import type { TimedEvent } from './events.ts';
import type { ConsumerProgress } from './ledger.ts';
import type { BaseReading } from './reading.ts';
import type { TimelineServer } from './steady-periods.ts';

export interface TimelineReading extends BaseReading {
  readonly type: 'timeline';
  readonly group: string;
  readonly roles: 'elected' | 'fixed' | 'dledger';
  readonly events: readonly TimedEvent[];
  /** The group's replicas, and every NameServer and controller. */
  readonly servers: readonly TimelineServer[];
  /** When the controllers lost all their data, and began to count epochs and ids again. */
  readonly epochsSinceMs: number;
  /** True if any controller has had `enableElectUncleanMaster=true` at some time. */
  readonly allowsUnclean: boolean;
  /**
   * The data for the progress checks. Absent after a failure, because a stall may be just a consequence of that
   * failure.
   */
  readonly progress?: ProgressEvidence;
  /** The offsets that consumers committed and found. */
  readonly offsets?: readonly ConsumerProgress[];
}

/**
 * The times of the sends and deliveries of one topic or queue, in ascending order. The time of a send is when it began.
 */
export interface TrafficTimes {
  readonly topic: string;
  readonly acknowledgedMs: readonly number[];
  readonly failedMs: readonly number[];
  /** The time of the first send, even if that was before `sinceMs`. */
  readonly beganMs?: number;
  /** When a send was refused for another reason than load, or a NameServer lacked the topic's route. */
  readonly refusedMs?: readonly number[];
  /**
   * The times of the deliveries. Absent if no consumer ran throughout, or if brokers hold the topic's messages back.
   */
  readonly deliveredMs?: readonly number[];
}

export interface ProgressEvidence {
  /** No progress is required before this time. */
  readonly sinceMs: number;
  /** When an operator first changed the settings of a running server, which may make it refuse sends. */
  readonly reconfiguredMs?: number;
  /** How long a failover may take, and how long writes or deliveries may stop. */
  readonly deadlineMs: number;
  /** How long a healthy replica may stay outside the SyncStateSet. */
  readonly rejoinMs: number;
  /** How many times slower than normal the machine was, which extends both deadlines. */
  readonly stretch: number;
  /** The number of replicas that the settings require for an acknowledgement. */
  readonly replicasNeeded: number;
  readonly flows: readonly TrafficTimes[];
}
