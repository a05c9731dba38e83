import type { Random } from '../../base/random.ts';
import type { VirtualTime } from '../virtual-time.ts';
import type { SimulatedNetwork } from '../network.ts';
import type { ReplicaDefect } from './defect.ts';
import type { ReplicaInvariantChecker } from './safety.ts';
import type { SimulatedSegmentExpiry } from './expiry.ts';
import type { ScheduleSettings } from './settings.ts';
import type { SimulatedStreams } from './streams.ts';

export interface ScheduleCoverage {
  /** How often a replica became master. */
  switches: number;
  crashes: number;
  powerLosses: number;
  /** Crashes in the middle of a disk change. */
  tornWrites: number;
  /** How often a slave truncated its log to match its master. */
  truncations: number;
  cuts: number;
  expiredSegments: number;
  /**
   * `resumedWithOneDown` counts how often the group acknowledged a message while one replica stayed down.
   * `waitedForOneDown` counts how often the group had to wait for that replica instead.
   */
  resumedWithOneDown: number;
  waitedForOneDown: number;
  /** `acknowledged`, `refused` and `unknown` count the producers' sends by outcome. */
  acknowledged: number;
  refused: number;
  unknown: number;
  /** `timers` and `halfMessages` count the messages of each kind that the broker accepted. */
  timers: number;
  halfMessages: number;
  /** Messages delivered by POP. */
  popped: number;
}

export interface ReplicaSimulationContext {
  readonly time: VirtualTime;
  readonly network: SimulatedNetwork;
  readonly streams: SimulatedStreams;
  readonly random: Random;
  readonly safety: ReplicaInvariantChecker;
  readonly defect: ReplicaDefect;
  /** The value of the brokers' `controllerAddr`. */
  readonly controllers: string;
  readonly settings: ScheduleSettings;
  readonly expiry: SimulatedSegmentExpiry;
  readonly coverage: ScheduleCoverage;
  /** Adds a line to the event log that is printed when a schedule fails. */
  readonly note: (text: string) => void;
}
