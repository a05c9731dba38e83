import { encodeSyncStateSet, type SyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { controllerAlterSyncStateSet } from '../../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { encodeHeader, type DecodedHeader, required } from '../../remoting/header.ts';
import {
  successDecision,
  type ControllerDecision,
  type DecisionContext,
  errorDecision,
  withEvent,
} from './decision.ts';

type Request = DecodedHeader<typeof controllerAlterSyncStateSet.request>;

/**
 * Handles CONTROLLER_ALTER_SYNC_STATE_SET (1001) from a master. The order of the checks determines which error a stale
 * master gets.
 */
export function alterSyncStateSet(context: DecisionContext, request: Request, body: SyncStateSet): ControllerDecision {
  const brokerName = required(request.brokerName, 'brokerName');
  const set = context.replicas.set(brokerName);
  if (set === undefined)
    return fail(ResponseCode.CONTROLLER_ALTER_SYNC_STATE_SET_FAILED, 'Broker metadata is not existed');
  const { syncStateSet: wanted, syncStateSetEpoch } = body;
  const isUnchanged = wanted.length === set.syncStateSet.length && wanted.every((id) => set.syncStateSet.includes(id));
  if (isUnchanged && request.renewsEpoch !== true) {
    const remark = 'The newSyncStateSet is equal with oldSyncStateSet, no needed to update syncStateSet';
    return fail(ResponseCode.CONTROLLER_ALTER_SYNC_STATE_SET_FAILED, remark);
  }
  const { masterBrokerId, masterEpoch } = request;
  if (masterBrokerId !== set.masterBrokerId) {
    const because = `the current leader is:{${set.masterBrokerId}}, not {${masterBrokerId}}`;
    return reject(ResponseCode.CONTROLLER_INVALID_MASTER, because);
  }
  if (masterEpoch !== set.masterEpoch) {
    const because = `the current master epoch is:{${set.masterEpoch}}, not {${masterEpoch}}`;
    return reject(ResponseCode.CONTROLLER_FENCED_MASTER_EPOCH, because);
  }
  if (syncStateSetEpoch !== set.syncStateSetEpoch) {
    const because = `the current syncStateSet epoch is:{${set.syncStateSetEpoch}}, not {${syncStateSetEpoch}}`;
    return reject(ResponseCode.CONTROLLER_FENCED_SYNC_STATE_SET_EPOCH, because);
  }
  for (const id of wanted) {
    if (!set.brokers.has(id)) {
      return reject(ResponseCode.CONTROLLER_INVALID_REPLICAS, `the replicas {${id}} don't exist`);
    }
    if (context.living(set.clusterName, brokerName, id) === undefined) {
      return reject(ResponseCode.CONTROLLER_BROKER_NOT_ALIVE, `the replicas {${id}} don't alive`);
    }
  }
  if (!wanted.includes(masterBrokerId!)) {
    const because = `the newSyncStateSet don't contains origin leader {${masterBrokerId}}`;
    return reject(ResponseCode.CONTROLLER_ALTER_SYNC_STATE_SET_FAILED, because);
  }
  const newSyncStateSetEpoch = set.syncStateSetEpoch + 1;
  const granted = encodeSyncStateSet({ syncStateSet: wanted, syncStateSetEpoch: newSyncStateSetEpoch });
  const header = encodeHeader(controllerAlterSyncStateSet.response, { newSyncStateSetEpoch });
  const event = { eventType: 'ALTER_SYNC_STATE_SET_EVENT', brokerName, newSyncStateSet: wanted } as const;
  return withEvent(successDecision(header, granted), event);
}

function reject(code: number, because: string): ControllerDecision {
  return fail(code, `Rejecting alter syncStateSet request because ${because}`);
}

function fail(code: number, remark: string): ControllerDecision {
  return errorDecision(code, remark, encodeHeader(controllerAlterSyncStateSet.response, { newSyncStateSetEpoch: 0 }));
}
