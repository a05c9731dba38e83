import { encodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { controllerGetReplicaInfo } from '../../remoting/commands/controller/controller-get-replica-info.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { encodeHeader, type DecodedHeader, required } from '../../remoting/header.ts';
import type { BrokerGroupState } from '../state/replicas.ts';
import { successDecision, type ControllerDecision, type DecisionContext, errorDecision } from './decision.ts';

/** Handles CONTROLLER_GET_REPLICA_INFO (1004): returns the master and SyncStateSet of a broker group. */
export function getReplicaInfo(
  { replicas }: DecisionContext,
  request: DecodedHeader<typeof controllerGetReplicaInfo.request>,
): ControllerDecision {
  const set = replicas.set(required(request.brokerName, 'brokerName'));
  if (set === undefined) {
    return errorDecision(ResponseCode.CONTROLLER_BROKER_METADATA_NOT_EXIST, 'Broker metadata is not existed', {});
  }
  const { masterBrokerId, masterEpoch } = set;
  const masterAddress = masterBrokerId === null ? null : set.brokers.get(masterBrokerId)?.address;
  const header = encodeHeader(controllerGetReplicaInfo.response, { masterBrokerId, masterAddress, masterEpoch });
  return successDecision(header, encodeSyncStateSet(set));
}

/**
 * Handles CONTROLLER_GET_SYNC_STATE_DATA (1006). Unknown groups are omitted, and an empty list of names is an error.
 */
export function getSyncStateData(context: DecisionContext, brokerNames: readonly string[]): ControllerDecision {
  if (brokerNames.length === 0) return errorDecision(ResponseCode.SYSTEM_ERROR, 'not set any response code');
  const known = brokerNames.flatMap((name) => {
    const set = context.replicas.set(name);
    return set === undefined ? [] : [[name, replicasInfo(context, name, set)] as const];
  });
  return successDecision(null, Buffer.from(writeFastjson({ replicasInfoTable: Object.fromEntries(known) })));
}

function replicasInfo({ living }: DecisionContext, brokerName: string, set: BrokerGroupState): object {
  const { masterBrokerId, masterEpoch, syncStateSet, syncStateSetEpoch } = set;
  const replica = (brokerId: number) => ({
    alive: living(set.clusterName, brokerName, brokerId) !== undefined,
    brokerAddress: set.brokers.get(brokerId)?.address,
    brokerId,
    brokerName,
  });
  const ids = [...set.brokers.keys()].sort((a, b) => a - b);
  return {
    inSyncReplicas: ids.filter((id) => syncStateSet.includes(id)).map(replica),
    masterAddress: masterBrokerId === null ? null : set.brokers.get(masterBrokerId)?.address,
    masterBrokerId,
    masterEpoch,
    notInSyncReplicas: ids.filter((id) => !syncStateSet.includes(id)).map(replica),
    syncStateSetEpoch,
  };
}
