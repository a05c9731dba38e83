import { SwitchlabError } from '../base/errors.ts';
import { RequestCode } from '../remoting/codes.ts';
import { cleanBrokerData } from '../remoting/commands/controller/clean-broker-data.ts';
import { controllerElectMaster } from '../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetMetadataInfo } from '../remoting/commands/controller/controller-get-metadata-info.ts';
import { required } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { commandWithoutFields, callCommand, parseJsonBody } from './call.ts';

const controllerGetSyncStateData = commandWithoutFields(RequestCode.CONTROLLER_GET_SYNC_STATE_DATA);

export interface ControllerMetadata {
  readonly group: string;
  /** The id of the leader. Null during an election. */
  readonly controllerLeaderId: string | null;
  readonly controllerLeaderAddress: string | null;
  readonly isLeader: boolean;
  /** `id:host:port` of every member. */
  readonly peers: readonly string[];
}

export interface ReplicaIdentity {
  readonly brokerName: string;
  readonly brokerId: number;
  readonly brokerAddress: string;
  readonly alive: boolean;
}

/** The controller leader's state for one broker group. */
export interface ReplicasInfoResponse {
  readonly masterBrokerId: number | null;
  readonly masterAddress: string | null;
  readonly masterEpoch: number;
  readonly syncStateSetEpoch: number;
  readonly inSyncReplicas: readonly ReplicaIdentity[];
  readonly notInSyncReplicas: readonly ReplicaIdentity[];
}

export interface ElectMasterRequest {
  /** The address of any controller. The request goes to the leader that this controller names. */
  readonly controllerAddress: string;
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
}

export interface CleanBrokersRequest {
  /** The address of any controller. The request goes to the leader that this controller names. */
  readonly controllerAddress: string;
  readonly clusterName: string | null;
  readonly brokerName: string;
  /** Broker ids separated by ";", or null for the whole group. */
  readonly brokerControllerIdsToClean: string | null;
  /** Whether to clean the group even if its brokers are alive. */
  readonly cleanLivingBroker: boolean;
}

export interface ElectedMaster {
  readonly masterBrokerId: number;
  readonly masterAddress: string;
  readonly masterEpoch: number;
  readonly syncStateSetEpoch: number;
  /** The group's addresses by broker id, according to the controller. */
  readonly brokerAddrs: Readonly<Record<string, string>>;
}

/** Requests to controllers. Each throws `RefusedError` if refused, or CONTROLLER_NO_LEADER during an election. */
export interface ControllerCalls {
  controllerMetadata(controllerAddress: string): Promise<ControllerMetadata>;
  /**
   * Asks this specific controller for the groups' state. It refuses with CONTROLLER_NOT_LEADER unless it is the leader.
   */
  ownSyncStateSet(
    controllerAddress: string,
    brokerNames: readonly string[],
  ): Promise<ReadonlyMap<string, ReplicasInfoResponse>>;
  /**
   * Asks for the groups' state at the leader that the controller at `controllerAddress` names. Unknown groups are
   * omitted.
   */
  syncStateSet(
    controllerAddress: string,
    brokerNames: readonly string[],
  ): Promise<ReadonlyMap<string, ReplicasInfoResponse>>;
  /** Asks the leader to elect this specific broker (`designateElect`). */
  electMaster(request: ElectMasterRequest): Promise<ElectedMaster>;
  /** Deletes the metadata of a group or of some of its brokers. Refused with 2009 for a live broker. */
  cleanBrokers(request: CleanBrokersRequest): Promise<void>;
}

export function createControllerCalls(remoting: RemotingClient): ControllerCalls {
  async function controllerMetadata(controllerAddress: string): Promise<ControllerMetadata> {
    const { header } = await callCommand(remoting, controllerAddress, controllerGetMetadataInfo, {});
    return {
      group: header.group ?? '',
      controllerLeaderId: header.controllerLeaderId,
      controllerLeaderAddress: header.controllerLeaderAddress,
      isLeader: header.isLeader ?? false,
      peers: (header.peers ?? '').split(';').filter((peer) => peer !== ''),
    };
  }

  async function leaderAddress(controllerAddress: string): Promise<string> {
    const { controllerLeaderAddress } = await controllerMetadata(controllerAddress);
    if (controllerLeaderAddress !== null) return controllerLeaderAddress;
    throw new SwitchlabError('CONTROLLER_NO_LEADER', `Controller ${controllerAddress} knows no leader.`);
  }

  async function ownSyncStateSet(controller: string, brokerNames: readonly string[]) {
    const names = Buffer.from(JSON.stringify(brokerNames));
    const { body } = await callCommand(remoting, controller, controllerGetSyncStateData, {}, names);
    return parseReplicasInfo(parseJsonBody(body) as RecordBody);
  }

  return {
    controllerMetadata,
    ownSyncStateSet,
    syncStateSet: async (controllerAddress, brokerNames) =>
      await ownSyncStateSet(await leaderAddress(controllerAddress), brokerNames),
    async electMaster({ controllerAddress, clusterName, brokerName, brokerId }) {
      const leader = await leaderAddress(controllerAddress);
      const request = { clusterName, brokerName, brokerId, designateElect: true, invokeTime: Date.now() };
      const { header, body } = await callCommand(remoting, leader, controllerElectMaster, request);
      const group = (parseJsonBody(body) as { brokerMemberGroup?: { brokerAddrs?: Record<string, string> } } | null)
        ?.brokerMemberGroup;
      return {
        masterBrokerId: required(header.masterBrokerId, 'masterBrokerId'),
        masterAddress: required(header.masterAddress, 'masterAddress'),
        masterEpoch: required(header.masterEpoch, 'masterEpoch'),
        syncStateSetEpoch: required(header.syncStateSetEpoch, 'syncStateSetEpoch'),
        brokerAddrs: group?.brokerAddrs ?? {},
      };
    },
    async cleanBrokers({ controllerAddress, cleanLivingBroker, ...which }) {
      const leader = await leaderAddress(controllerAddress);
      const request = { ...which, isCleanLivingBroker: cleanLivingBroker, invokeTime: Date.now() };
      await callCommand(remoting, leader, cleanBrokerData, request);
    },
  };
}

/** A replica in a response. Controllers up to 5.1.0 identify it only by `address`. */
interface ReplicaBody extends Partial<ReplicaIdentity> {
  readonly address?: string;
}

interface ReplicasInfoBody extends Omit<ReplicasInfoResponse, 'inSyncReplicas' | 'notInSyncReplicas'> {
  readonly inSyncReplicas: readonly ReplicaBody[];
  readonly notInSyncReplicas: readonly ReplicaBody[];
}

/**
 * Converts a replica in a response. Controllers up to 5.1.0 do not report whether a replica is alive, so every replica
 * that they list counts as alive.
 */
function asReplica({ brokerName, brokerId, brokerAddress, address, alive }: ReplicaBody): ReplicaIdentity {
  const known = brokerAddress ?? address ?? '';
  return { brokerName: brokerName ?? '', brokerId: brokerId ?? 0, brokerAddress: known, alive: alive ?? true };
}

/** The sync state response, keyed by broker name. 5.0.0 uses different field names. */
interface RecordBody {
  readonly replicasInfoTable?: Readonly<Record<string, Partial<ReplicasInfoBody>>>;
  readonly inSyncStateTable?: Readonly<
    Record<string, Partial<ReplicasInfoBody> & { readonly inSyncMembers?: readonly ReplicaBody[] }>
  >;
}

export function parseReplicasInfo({
  replicasInfoTable,
  inSyncStateTable,
}: RecordBody): ReadonlyMap<string, ReplicasInfoResponse> {
  const former = Object.entries(inSyncStateTable ?? {}).map(
    ([name, info]) => [name, asReplicasInfo({ ...info, inSyncReplicas: info.inSyncMembers ?? [] })] as const,
  );
  const present = Object.entries(replicasInfoTable ?? {}).map(([name, info]) => [name, asReplicasInfo(info)] as const);
  return new Map([...former, ...present]);
}

function asReplicasInfo(info: Partial<ReplicasInfoBody>): ReplicasInfoResponse {
  return {
    masterBrokerId: info.masterBrokerId ?? null,
    masterAddress: info.masterAddress ?? null,
    masterEpoch: info.masterEpoch ?? 0,
    syncStateSetEpoch: info.syncStateSetEpoch ?? 0,
    inSyncReplicas: (info.inSyncReplicas ?? []).map(asReplica),
    notInSyncReplicas: (info.notInSyncReplicas ?? []).map(asReplica),
  };
}
