import { errorText } from '../../base/errors.ts';
import type { AutoSwitchHaService, ReplicaLogSource } from '../../ha/types.ts';
import type { BrokerControllerCalls, GroupReplicas, RegisteredReplica } from './controller-calls.ts';
import { openPeerLog } from './peer-log.ts';
import type { RoleDependencies } from './types.ts';

/**
 * Makes a replica electable again after a power loss, if its group has no other master. If the group does have another
 * master, the replica only needs to catch up as a slave. The rules are in docs/development/protocol.md.
 */
export class PowerLossRecovery {
  readonly #dependencies: RoleDependencies;
  readonly #ha: AutoSwitchHaService;
  /**
   * The group's master epoch after this process made the controllers end the previous epoch, or 0 if it has not done
   * so.
   */
  #endedEpoch = 0;

  constructor(dependencies: RoleDependencies, ha: AutoSwitchHaService) {
    this.#dependencies = dependencies;
    this.#ha = ha;
  }

  mayLead(masterEpoch: number): boolean {
    return !this.#dependencies.store.tail.mayBeLost && masterEpoch > this.#endedEpoch;
  }

  /** Makes one attempt to restore the log, if it may be incomplete. Never rejects. */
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
    // If the group has never had a master, there is nothing to restore from: the controllers know of no replica to ask.
    if (group.masterEpoch === 0) return true;
    const otherMaster = group.replicas.find((replica) => replica.isMaster && replica.brokerId !== brokerId);
    if (otherMaster?.isAlive) return false;
    const isUnclean = await calls.electsUncleanMaster();
    if (!isUnclean && (otherMaster !== undefined || !isMember(group, brokerId))) return false;
    // End the master epoch first. If this broker continued in its old epoch, it would write new records at offsets
    // where a slave has different ones. The request also proves that the controller is still the leader, and therefore
    // knows the current SyncStateSet.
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
   * Opens the logs of the replicas that respond. Rejects if a replica that does not respond may have the only copy of a
   * message.
   */
  async #openLogs({ replicas }: GroupReplicas, brokerId: number, isUnclean: boolean): Promise<ReplicaLogSource[]> {
    const { client, config } = this.#dependencies;
    const peers = replicas.filter((replica) => replica.brokerId !== brokerId);
    // If no other replica is in the SyncStateSet, `allAckInSyncStateSet` requires the logs of all of them. An election
    // leaves only the winner in the set, so any replica may have been a member until then.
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
