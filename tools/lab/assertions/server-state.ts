import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { StepTraits } from '../settings/step-traits.ts';
import type { Trial } from '../trial/trial.ts';

export type Holds = (trial: Trial, servers: readonly PlannedServer[]) => Promise<void>;

/** What a state declares besides the traits of its step. */
export interface StateTraits extends StepTraits {
  /**
   * What it means if a step has stopped a subject. By default the state cannot hold then, so a failure is the
   * scenario's mistake.
   * - `allowed`: the state can hold all the same.
   * - `skipped`: the state is about those that run, of which there must be one.
   */
  readonly stopped?: 'allowed' | 'skipped';
  /** The subjects must be able to copy from their master. */
  readonly needsCopy?: true;
  /** The state reads messages from its subjects, which a slave allows only with `slaveReadEnable`. */
  readonly readsMessages?: true;
}

export interface ServerState extends StateTraits {
  readonly holds: Holds;
}
