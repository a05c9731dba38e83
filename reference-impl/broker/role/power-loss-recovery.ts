import { errorText } from '../../base/errors.ts';
import type { AutoSwitchHaService, LogSource } from '../../ha/types.ts';
import type { BrokerControllerCalls, GroupReplicas, RegisteredReplica } from './controller-calls.ts';
import { openPeerLog } from './peer-log.ts';
import type { RoleDependencies } from './types.ts';

/**
 * Makes a replica electable again after a power loss, if its group has no other master. With one, the replica only has
 * to catch up as a slave. docs/development/protocol.md has the rules.
 */
export class PowerLossRecovery {
  readonly #dependencies: RoleDependencies;
  readonly #ha: AutoSwitchHaService;
  /** The master epoch after this process has ended the previous one, or 0. */
  #endedEpoch = 0;

  constructor(dependencies: RoleDependencies, ha: AutoSwitchHaService) {
    this.#dependencies = dependencies;
    this.#ha = ha;
  }

  mayLead(masterEpoch: number): boolean {
    return !this.#dependencies.store.tail.mayBeLost && masterEpoch > this.#endedEpoch;
  }

  /** Makes one attempt, if the log may be incomplete. Never rejects. */
  async attempt(calls: BrokerControllerCalls, brokerId: number): Promise<void> {
    const { store, log } = this.#dependencies;
    try {
      if (store.tail.mayBeLost && (await this.#restore(calls, brokerId))) store.tail.restored();
    } catch (thrown) {
      log.warn(
        { reason: errorText(thrown) },
        'This broker lost power, and cannot lead until its log is restored: see docs/development/protocol.md',
      );
    }
  }

  async #restore(calls: BrokerControllerCalls, brokerId: number): Promise<boolean> {
    let group = await calls.replicas();
    // The controllers know of no earlier master, so they also know no replica to ask.
    if (group.masterEpoch === 0) return true;
    const otherMaster = group.replicas.find((replica) => replica.isMaster && replica.brokerId !== brokerId);
    if (otherMaster?.isAlive) return false;
    const isUnclean = await calls.electsUncleanMaster();
    if (!isUnclean && (otherMaster !== undefined || !isMember(group, brokerId))) return false;
    // In its old epoch, this broker would write new records at offsets where a slave has others. The request also
    // proves that the controller still leads, and so knows the current set.
    if (hasMaster(group) || this.#endedEpoch === 0) {
      if (!(await calls.endMasterEpoch())) return false;
      group = await calls.replicas();
      if (hasMaster(group)) return false;
      this.#endedEpoch = group.masterEpoch;
    }
    const sources = await this.#openLogs(group, brokerId, isUnclean);
    if (!this.#dependencies.store.tail.mayBeLost) return false;
    await this.#ha.restoreFrom(sources);
    return true;
  }

  /**
   * Opens the logs of the replicas that respond. Rejects if one is missing that may have the only copy of a message.
   */
  async #openLogs({ replicas }: GroupReplicas, brokerId: number, isUnclean: boolean): Promise<LogSource[]> {
    const { client, config } = this.#dependencies;
    const peers = replicas.filter((replica) => replica.brokerId !== brokerId);
    // An election leaves only the winner in the set, so any replica may have been a member until then.
    const needsAll = config().allAckInSyncStateSet && !peers.some(({ isInSync }) => isInSync);
    const { brokerClusterName: clusterName, brokerName } = config();
    const open = (peer: RegisteredReplica) => {
      const holdsAddress =
        peer.isAlive && replicas.every((replica) => replica === peer || replica.address !== peer.address);
      return openPeerLog(client, { ...peer, clusterName, brokerName, holdsAddress }).catch((thrown: unknown) => {
        if (!isUnclean && (peer.isInSync || needsAll)) throw thrown;
        return null;
      });
    };
    return (await Promise.all(peers.map(open))).filter((source) => source !== null);
  }
}

function hasMaster({ replicas }: GroupReplicas): boolean {
  return replicas.some(({ isMaster }) => isMaster);
}

function isMember({ replicas }: GroupReplicas, brokerId: number): boolean {
  return replicas.some((replica) => replica.brokerId === brokerId && replica.isInSync);
}
