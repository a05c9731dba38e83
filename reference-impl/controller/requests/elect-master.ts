import { ResponseCode } from '../../remoting/codes.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { encodeHeader, type DecodedHeader } from '../../remoting/header.ts';
import { electMaster } from '../state/election.ts';
import type { ControllerEvent } from '../state/events.ts';
import type { BrokerGroupState } from '../state/replicas.ts';
import {
  successDecision,
  type ControllerDecision,
  type DecisionContext,
  errorDecision,
  withEvent,
} from './decision.ts';

export type ElectMasterRequest = Pick<
  DecodedHeader<typeof controllerElectMaster.request>,
  'brokerName' | 'brokerId' | 'designateElect'
>;

/** The broker id in an election request that the controller initiates itself. */
export const controllerInitiatedBrokerId = -1;

/** Handles CONTROLLER_ELECT_MASTER (1002) from a broker, an admin tool or the controller itself. */
export function decideElection(context: DecisionContext, request: ElectMasterRequest): ControllerDecision {
  const brokerName = request.brokerName ?? '';
  const brokerId = request.brokerId ?? controllerInitiatedBrokerId;
  const set = context.replicas.set(brokerName);
  if (set === undefined) return unregisteredError("Broker hasn't been registered");
  const elected = chooseMaster(context, set, brokerName, brokerId, request.designateElect ?? false);
  if (elected === 'UNREGISTERED')
    return unregisteredError(`Broker ${brokerId} of ${brokerName} hasn't been registered`);
  if (elected !== null && elected === set.masterBrokerId) return masterStillAliveDecision(set, brokerName, elected);
  if (elected !== null) return newMasterDecision(set, brokerName, elected);
  // No master was elected. Only a controller-initiated election goes on to fence the old master. A request with
  // `designateElect` comes from an admin tool, even if its broker id is -1.
  if (brokerId !== controllerInitiatedBrokerId || request.designateElect === true) {
    return errorDecision(ResponseCode.CONTROLLER_ELECT_MASTER_FAILED, 'Failed to elect a new master', {});
  }
  const remark = 'Old master has down and failed to elect a new broker master';
  const refusal = errorDecision(ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE, remark, {});
  // Do not raise a master epoch of 0. The group's SyncStateSet is still empty, so it can get a master only through the
  // rule in `chooseMaster` that elects the first requesting broker at epoch 0.
  return set.masterEpoch === 0 ? refusal : withEvent(refusal, masterLostEvent(brokerName));
}

/**
 * Builds the event for a lost master. It raises the epoch, which fences the old master and makes the slaves request a
 * new one.
 */
export function masterLostEvent(brokerName: string): ControllerEvent {
  return { eventType: 'ELECT_MASTER_EVENT', brokerName, newMasterBrokerId: null, newMasterElected: false };
}

function chooseMaster(
  context: DecisionContext,
  set: BrokerGroupState,
  brokerName: string,
  brokerId: number,
  designateElect: boolean,
): number | null | 'UNREGISTERED' {
  // A group that has never had a master has no data to lose, so the first broker that asks is elected.
  if (set.masterEpoch === 0 && brokerId !== controllerInitiatedBrokerId)
    return set.brokers.has(brokerId) ? brokerId : 'UNREGISTERED';
  return electMaster({
    set,
    living: (id) => context.living(set.clusterName, brokerName, id),
    designated: designateElect ? brokerId : null,
    unclean: context.enableElectUncleanMaster,
  });
}

function unregisteredError(remark: string): ControllerDecision {
  return errorDecision(ResponseCode.CONTROLLER_BROKER_NEED_TO_BE_REGISTERED, remark, {});
}

function masterStillAliveDecision(set: BrokerGroupState, brokerName: string, master: number): ControllerDecision {
  const remark = `The old master ${master} is still alive, not need to elect new master for broker ${brokerName}`;
  const header = responseHeader(set, master, set.masterEpoch, set.syncStateSetEpoch);
  const body = Buffer.from(writeFastjson({ syncStateSet: set.syncStateSet }));
  const code = ResponseCode.CONTROLLER_MASTER_STILL_EXIST;
  return { response: { code, remark, extFields: header, body }, events: [] };
}

function newMasterDecision(set: BrokerGroupState, brokerName: string, master: number): ControllerDecision {
  const header = responseHeader(set, master, set.masterEpoch + 1, set.syncStateSetEpoch + 1);
  const addresses = [...set.brokers].sort(([a], [b]) => a - b).map(([id, { address }]) => [id, address] as const);
  const brokerMemberGroup = { brokerAddrs: new Map(addresses), brokerName, cluster: set.clusterName };
  const body = Buffer.from(writeFastjson({ brokerMemberGroup, syncStateSet: [master] }));
  const event = {
    eventType: 'ELECT_MASTER_EVENT',
    brokerName,
    newMasterBrokerId: master,
    newMasterElected: true,
  } as const;
  return withEvent(successDecision(header, body), event);
}

function responseHeader(set: BrokerGroupState, masterBrokerId: number, masterEpoch: number, syncStateSetEpoch: number) {
  const masterAddress = set.brokers.get(masterBrokerId)?.address;
  return encodeHeader(controllerElectMaster.response, {
    masterBrokerId,
    masterAddress,
    masterEpoch,
    syncStateSetEpoch,
  });
}
