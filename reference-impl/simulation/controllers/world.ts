import type { Random } from '../../base/random.ts';
import type { RaftTimings } from '../../raft/options.ts';
import type { CoverageCounterName } from './counts.ts';
import type { ControllerDefect } from './defects.ts';
import type { SimulatedNetwork } from '../network.ts';
import type { ControllerInvariantChecker } from './safety.ts';
import type { VirtualTime } from '../virtual-time.ts';

export interface ControllerSimulationContext {
  readonly time: VirtualTime;
  readonly network: SimulatedNetwork;
  readonly random: Random;
  readonly safety: ControllerInvariantChecker;
  readonly defect: ControllerDefect;
  readonly timings: RaftTimings;
  readonly brokerNameAt: (address: string) => string;
  readonly brokerIds: (brokerName: string) => number[];
  /** Whether `processReadEvent` is set, so that reads must never be stale. */
  readonly readsThroughLog: boolean;
  /** Adds a line to the event log that is printed when a schedule fails. */
  readonly note: (text: string) => void;
  readonly count: (name: CoverageCounterName) => void;
}
