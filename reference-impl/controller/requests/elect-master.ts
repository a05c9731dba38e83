import { ResponseCode } from '../../remoting/codes.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { encodeHeader, type HeaderOf } from '../../remoting/header.ts';
import { electMaster } from '../state/election.ts';
import type { ControllerEvent } from '../state/events.ts';
import type { BrokerSet } from '../state/replicas.ts';
import { successDecision, type Decision, type DecisionContext, errorDecision, withEvent } from './decision.ts';

export type ElectMasterRequest = Pick<
  HeaderOf<typeof controllerElectMaster.request>,
  'brokerName' | 'brokerId' | 'designateElect'
>;

/** The broker id in an election request that the controller initiates itself. */
export const controllerInitiatedBrokerId = -1;

/** Handles CONTROLLER_ELECT_MASTER (1002) from a broker, an admin tool or the controller itself. */
export function electMasterOf(context: DecisionContext, request: ElectMasterRequest): Decision {
  const brokerName = request.brokerName ?? '';
  const brokerId = request.brokerId ?? controllerInitiatedBrokerId;
  const set = context.replicas.set(brokerName);
  if (set === undefined) return unregistered("Broker hasn't been registered");
  const elected = choose(context, set, brokerName, brokerId, request.designateElect ?? false);
  if (elected === 'UNREGISTERED') return unregistered(`Broker ${brokerId} of ${brokerName} hasn't been registered`);
  if (elected !== null && elected === set.masterBrokerId) return stillThere(set, brokerName, elected);
  if (elected !== null) return newMaster(set, brokerName, elected);
  // Only a controller-initiated election fences the old master. A designated election with id -1 comes from an admin
  // tool.
  if (brokerId !== controllerInitiatedBrokerId || request.designateElect === true) {
    return errorDecision(ResponseCode.CONTROLLER_ELECT_MASTER_FAILED, 'Failed to elect a new master', {});
  }
  const remark = 'Old master has down and failed to elect a new broker master';
  const refusal = errorDecision(ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE, remark, {});
  // Keep epoch 0: with an empty SyncStateSet, the group can get a master only through the first-election rule.
  return set.masterEpoch === 0 ? refusal : withEvent(refusal, masterLostEvent(brokerName));
}

/**
 * Builds the event for a lost master. It raises the epoch, which fences the old master and makes the slaves request a
 * new one.
 */
export function masterLostEvent(brokerName: string): ControllerEvent {
  return { eventType: 'ELECT_MASTER_EVENT', brokerName, newMasterBrokerId: null, newMasterElected: false };
}

function choose(
  context: DecisionContext,
  set: BrokerSet,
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

function unregistered(remark: string): Decision {
  return errorDecision(ResponseCode.CONTROLLER_BROKER_NEED_TO_BE_REGISTERED, remark, {});
}

function stillThere(set: BrokerSet, brokerName: string, master: number): Decision {
  const remark = `The old master ${master} is still alive, not need to elect new master for broker ${brokerName}`;
  const header = responseHeader(set, master, set.masterEpoch, set.syncStateSetEpoch);
  const body = Buffer.from(writeFastjson({ syncStateSet: set.syncStateSet }));
  const code = ResponseCode.CONTROLLER_MASTER_STILL_EXIST;
  return { response: { code, remark, extFields: header, body }, events: [] };
}

function newMaster(set: BrokerSet, brokerName: string, master: number): Decision {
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

function responseHeader(set: BrokerSet, masterBrokerId: number, masterEpoch: number, syncStateSetEpoch: number) {
  const masterAddress = set.brokers.get(masterBrokerId)?.address;
  return encodeHeader(controllerElectMaster.response, {
    masterBrokerId,
    masterAddress,
    masterEpoch,
    syncStateSetEpoch,
  });
}
