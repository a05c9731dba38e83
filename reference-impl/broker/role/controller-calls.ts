import { SwitchlabError } from '../../base/errors.ts';
import { sameMembers } from '../../ha/sync-state.ts';
import type { ProposalResult, SyncStateSet } from '../../ha/types.ts';
import {
  booleanField,
  readObjectList,
  fieldsOf,
  numberField,
  parseRequiredBody,
  textField,
} from '../../remoting/bodies/fields.ts';
import { decodeSyncStateSet, encodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { brokerHeartbeat } from '../../remoting/commands/controller/broker-heartbeat.ts';
import { controllerAlterSyncStateSet } from '../../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerApplyBrokerId } from '../../remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetNextBrokerId } from '../../remoting/commands/controller/controller-get-next-broker-id.ts';
import { controllerGetReplicaInfo } from '../../remoting/commands/controller/controller-get-replica-info.ts';
import { controllerRegisterBroker } from '../../remoting/commands/controller/controller-register-broker.ts';
import { notifyBrokerRoleChanged } from '../../remoting/commands/controller/notify-broker-role-changed.ts';
import { decodeHeader, encodeHeader } from '../../remoting/header.ts';
import type { RemotingCommand, RequestInit } from '../../remoting/types.ts';
import type { ControllerList } from './controller-list.ts';
import type { ClaimedIdentity } from './identity.ts';
import type { ReplicaGroupState } from './role-decision.ts';

export interface CallerIdentity {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerAddress: string;
}

export interface HeartbeatState {
  readonly brokerId: number;
  readonly epoch: number;
  readonly maxOffset: number;
  readonly confirmOffset: number;
  readonly heartbeatTimeoutMills: number;
  readonly electionPriority: number;
  /** True if this broker is an async learner. If it is null, the field is left out of the heartbeat. */
  readonly asyncLearner: true | null;
}

export interface RegisteredReplica {
  readonly brokerId: number;
  readonly address: string;
  readonly isMaster: boolean;
  readonly isInSync: boolean;
  readonly isAlive: boolean;
}

export interface GroupReplicas {
  /** The group's master epoch. It is 0 if the group is unknown or has never had a master. */
  readonly masterEpoch: number;
  readonly replicas: readonly RegisteredReplica[];
}

/**
 * The requests that a broker sends to its controllers. Each method can reject for the same reasons as
 * `ControllerList.ask`.
 */
export class BrokerControllerCalls {
  readonly #controllers: ControllerList;
  readonly #caller: CallerIdentity;

  constructor(controllers: ControllerList, caller: CallerIdentity) {
    this.#controllers = controllers;
    this.#caller = caller;
  }

  /** Returns the next free broker id, without reserving it (request 1012). */
  async nextBrokerId(): Promise<number | null> {
    const { clusterName, brokerName } = this.#caller;
    const extFields = encodeHeader(controllerGetNextBrokerId.request, { clusterName, brokerName });
    const answer = await this.#controllers.ask({ code: controllerGetNextBrokerId.code, extFields });
    if (answer === null) return null;
    return decodeHeader(controllerGetNextBrokerId.response, answer.extFields).nextBrokerId;
  }

  /** Claims a broker id (request 1013). Returns true if granted, false if it is taken, and null if undecided. */
  async applyBrokerId({ brokerId: appliedBrokerId, registerCheckCode }: ClaimedIdentity): Promise<boolean | null> {
    const { clusterName, brokerName } = this.#caller;
    const values = { clusterName, brokerName, appliedBrokerId, registerCheckCode };
    const extFields = encodeHeader(controllerApplyBrokerId.request, values);
    const answer = await this.#controllers.ask({ code: controllerApplyBrokerId.code, extFields });
    if (answer?.code === ResponseCode.SUCCESS) return true;
    return answer?.code === ResponseCode.CONTROLLER_BROKER_ID_INVALID ? false : null;
  }

  /** Registers the broker (request 1003). Returns the group with its live master, if any, or null on failure. */
  async register(brokerId: number): Promise<ReplicaGroupState | null> {
    const { clusterName, brokerName, brokerAddress } = this.#caller;
    const values = { clusterName, brokerName, brokerId, brokerAddress, invokeTime: Date.now() };
    const extFields = encodeHeader(controllerRegisterBroker.request, values);
    const answer = await this.#controllers.ask({ code: controllerRegisterBroker.code, extFields });
    if (answer?.code !== ResponseCode.SUCCESS) return null;
    const header = decodeHeader(controllerRegisterBroker.response, answer.extFields);
    return groupOf(header, decodeSyncStateSet(answer.body));
  }

  /** Requests an election (1002). Returns the group, whose master may be unchanged, or null if none was elected. */
  async elect(brokerId: number): Promise<ReplicaGroupState | null> {
    const answer = await this.#requestElection(brokerId);
    const { SUCCESS, CONTROLLER_MASTER_STILL_EXIST } = ResponseCode;
    if (answer?.code !== SUCCESS && answer?.code !== CONTROLLER_MASTER_STILL_EXIST) return null;
    const header = decodeHeader(controllerElectMaster.response, answer.extFields);
    const { syncStateSet } = decodeSyncStateSet(answer.body);
    return groupOf(header, { syncStateSet, syncStateSetEpoch: header.syncStateSetEpoch ?? 0 });
  }

  /**
   * Requests an election in the way that the controller does itself when a master is gone (request 1002). Returns true
   * if no broker could be elected, which ends the master epoch.
   */
  async endMasterEpoch(): Promise<boolean> {
    return (await this.#requestElection(-1))?.code === ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE;
  }

  #requestElection(brokerId: number): Promise<RemotingCommand | null> {
    const { clusterName, brokerName } = this.#caller;
    const values = { clusterName, brokerName, brokerId, designateElect: false, invokeTime: Date.now() };
    const extFields = encodeHeader(controllerElectMaster.request, values);
    return this.#controllers.ask({ code: controllerElectMaster.code, extFields });
  }

  /** Lists the group's replicas (request 1006). Also rejects with CONTROLLER_NO_LEADER. */
  async replicas(): Promise<GroupReplicas> {
    const { brokerName } = this.#caller;
    const names = Buffer.from(JSON.stringify([brokerName]));
    const body = await this.#read({ code: RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, body: names });
    const { replicasInfoTable } = parseRequiredBody(body, 'BrokerReplicasInfo');
    const group = fieldsOf(fieldsOf(replicasInfoTable, 'replicasInfoTable')[brokerName], brokerName);
    const listed = (name: string, isInSync: boolean) =>
      readObjectList(group[name], name).map((replica) => ({
        brokerId: numberField(replica, 'brokerId', -1),
        address: textField(replica, 'brokerAddress') ?? '',
        isMaster: replica.brokerId === group.masterBrokerId,
        isInSync,
        isAlive: booleanField(replica, 'alive'),
      }));
    const replicas = [...listed('inSyncReplicas', true), ...listed('notInSyncReplicas', false)];
    return { masterEpoch: numberField(group, 'masterEpoch', 0), replicas };
  }

  /** Reads the leader's `enableElectUncleanMaster` (request 1010). Also rejects with CONTROLLER_NO_LEADER. */
  async electsUncleanMaster(): Promise<boolean> {
    const body = await this.#read({ code: RequestCode.GET_CONTROLLER_CONFIG });
    return /^enableElectUncleanMaster=true$/m.test(String(body));
  }

  async #read(request: RequestInit): Promise<Buffer | null> {
    const answer = await this.#controllers.ask(request);
    if (answer?.code === ResponseCode.SUCCESS) return answer.body;
    throw new SwitchlabError('CONTROLLER_NO_LEADER', `No controller served request ${request.code}.`);
  }

  /** Fetches the group's state (request 1004). Returns NOT_REGISTERED for an unknown group, and null on failure. */
  async replicaGroup(): Promise<ReplicaGroupState | 'NOT_REGISTERED' | null> {
    const { brokerName } = this.#caller;
    const extFields = encodeHeader(controllerGetReplicaInfo.request, { brokerName });
    const answer = await this.#controllers.ask({ code: controllerGetReplicaInfo.code, extFields });
    if (answer?.code === ResponseCode.CONTROLLER_BROKER_METADATA_NOT_EXIST) return 'NOT_REGISTERED';
    if (answer?.code !== ResponseCode.SUCCESS) return null;
    return groupOf(decodeHeader(controllerGetReplicaInfo.response, answer.extFields), decodeSyncStateSet(answer.body));
  }

  /**
   * Proposes to replace the SyncStateSet `agreed` with `members` (request 1001). Never rejects; see `ProposalResult`.
   */
  async alterSyncStateSet(
    masterBrokerId: number,
    masterEpoch: number,
    members: ReadonlySet<number>,
    agreed: SyncStateSet,
  ): Promise<ProposalResult> {
    const { brokerName } = this.#caller;
    const renewsEpoch = sameMembers(members, agreed.members) || null;
    const values = { brokerName, masterBrokerId, masterEpoch, renewsEpoch, invokeTime: Date.now() };
    const extFields = encodeHeader(controllerAlterSyncStateSet.request, values);
    const body = encodeSyncStateSet({ syncStateSet: [...members], syncStateSetEpoch: agreed.epoch });
    try {
      const answer = await this.#controllers.ask({ code: controllerAlterSyncStateSet.code, extFields, body });
      return answer === null ? 'REFUSED' : proposalAnswer(answer);
    } catch (thrown) {
      // If the connection failed, the request was never sent and so was not applied. After any other error it may have
      // been applied.
      return thrown instanceof SwitchlabError && thrown.code === 'REMOTING_CONNECT_FAILED' ? 'REFUSED' : 'UNKNOWN';
    }
  }

  /** Sends a heartbeat (request 904) to every controller. Resolves once the heartbeat to the leader has been sent. */
  heartbeat(state: HeartbeatState, timeoutMs: number): Promise<void> {
    const { clusterName, brokerName, brokerAddress: brokerAddr } = this.#caller;
    const extFields = encodeHeader(brokerHeartbeat.request, { clusterName, brokerName, brokerAddr, ...state });
    return this.#controllers.broadcast({ code: brokerHeartbeat.code, extFields }, timeoutMs);
  }
}

/** Decodes the group state in a role change notification (1008). Throws BODY_MALFORMED. */
export function decodeRoleNotification(notification: RemotingCommand): ReplicaGroupState {
  const header = decodeHeader(notifyBrokerRoleChanged.request, notification.extFields);
  return groupOf(header, decodeSyncStateSet(notification.body));
}

interface GroupHeader {
  readonly masterBrokerId: number | null;
  readonly masterAddress: string | null;
  readonly masterEpoch: number | null;
}

interface GroupBody {
  readonly syncStateSet: readonly number[];
  readonly syncStateSetEpoch: number;
}

function groupOf(header: GroupHeader, body: GroupBody): ReplicaGroupState {
  const { masterBrokerId, masterAddress, masterEpoch } = header;
  return { masterBrokerId, masterAddress, masterEpoch: masterEpoch ?? 0, syncStateSet: setOf(body) };
}

function setOf({ syncStateSet, syncStateSetEpoch }: GroupBody): SyncStateSet {
  return { members: new Set(syncStateSet), epoch: syncStateSetEpoch };
}

function proposalAnswer(answer: RemotingCommand): ProposalResult {
  if (answer.code === ResponseCode.SUCCESS) return setOf(decodeSyncStateSet(answer.body));
  // Treat ALTER_SYNC_STATE_SET_FAILED as an unknown outcome. The controller also returns it if the set is unchanged, so
  // an earlier attempt may have been applied.
  const { CONTROLLER_FENCED_MASTER_EPOCH, CONTROLLER_ALTER_SYNC_STATE_SET_FAILED } = ResponseCode;
  const refused = answer.code >= CONTROLLER_FENCED_MASTER_EPOCH && answer.code < CONTROLLER_ALTER_SYNC_STATE_SET_FAILED;
  return refused ? 'REFUSED' : 'UNKNOWN';
}
