import type { PlannedServer } from '../cluster/plan-servers.ts';
import type { StepTraits } from '../settings/step-traits.ts';
import type { Trial } from '../trial/trial.ts';

export type ServerStateCheck = (trial: Trial, servers: readonly PlannedServer[]) => Promise<void>;

/** The properties of a server state, in addition to the traits of its step. */
export interface StateTraits extends StepTraits {
  /**
   * How to treat a server that the step names, but that an earlier step has stopped. By default the state cannot hold
   * for it, so a failure is a mistake in the scenario.
   * - `allowed`: the state can also hold for a stopped server.
   * - `skipped`: the state is checked only for running servers, of which there must be at least one.
   */
  readonly stopped?: 'allowed' | 'skipped';
  /** True if the named servers must be able to replicate from their master. */
  readonly needsCopy?: true;
  /** True if the check reads messages from the named servers, which a slave allows only with `slaveReadEnable`. */
  readonly readsMessages?: true;
  /** True if the check starts a server, or sends what it may send only once. */
  readonly actsOnCluster?: true;
}

export interface ServerState extends StateTraits {
  readonly holds: ServerStateCheck;
}
