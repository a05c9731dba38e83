import { cleanBrokerData } from '../../remoting/commands/controller/clean-broker-data.ts';
import { controllerApplyBrokerId } from '../../remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetReplicaInfo } from '../../remoting/commands/controller/controller-get-replica-info.ts';
import { encodeHeader } from '../../remoting/header.ts';
import { SimulatedControllerCalls } from './calls.ts';
import { simulatedClusterName, type SimulatedBroker } from './broker.ts';
import type { ControllerSimulationContext } from './world.ts';

/**
 * The id of the "ghost" broker, which is granted an id but never runs. It is far above the ids that controllers
 * suggest.
 */
const ghostBrokerId = 99;
const askTimeoutMs = 400;

/** Simulates an operator who runs mqadmin commands at arbitrary times. It never crashes. */
export class SimulatedAdminTool {
  readonly #world: ControllerSimulationContext;
  readonly #calls: SimulatedControllerCalls;

  constructor(world: ControllerSimulationContext, controllers: readonly string[]) {
    this.#world = world;
    const endpoint = world.network.listen('tool:1', { alive: true, frozenUntilMs: 0 });
    this.#calls = new SimulatedControllerCalls(world, controllers, world.network.client(endpoint));
  }

  /** Runs `electMaster` for a designated broker. */
  async designate({ name: brokerName, brokerId }: Pick<SimulatedBroker, 'name' | 'brokerId'>): Promise<void> {
    if (brokerId === null) return;
    await this.#calls.call(controllerElectMaster, {
      clusterName: simulatedClusterName,
      brokerName,
      brokerId,
      designateElect: true,
    });
  }

  /** Requests the master of a group from one specific controller, which may not be the leader. */
  async ask(controller: string, brokerName: string): Promise<void> {
    const extFields = encodeHeader(controllerGetReplicaInfo.request, { brokerName });
    const request = { code: controllerGetReplicaInfo.code, extFields };
    await this.#calls.client.invoke(controller, request, askTimeoutMs).catch(() => {}); // `ControllerObserver` checks the response on the controller's side.
  }

  /** Applies for an id on behalf of a ghost broker, which never registers or sends heartbeats. */
  async admitGhost(brokerName: string): Promise<void> {
    const registerCheckCode = `${brokerName}:99;1`;
    const ghost = { clusterName: simulatedClusterName, brokerName, appliedBrokerId: ghostBrokerId, registerCheckCode };
    await this.#calls.call(controllerApplyBrokerId, ghost);
  }

  /**
   * Runs `cleanBrokerMetadata` to remove the ghost broker, which has an id but never runs. Does nothing if the group
   * has never had a master, because the command would then drop the other brokers too.
   */
  async forgetGhost(brokerName: string): Promise<void> {
    if (!this.#world.safety.set(brokerName)?.masterEpoch) return;
    const ghost = { clusterName: simulatedClusterName, brokerName, brokerControllerIdsToClean: `${ghostBrokerId}` };
    await this.#calls.call(cleanBrokerData, { ...ghost, isCleanLivingBroker: false });
  }
}
