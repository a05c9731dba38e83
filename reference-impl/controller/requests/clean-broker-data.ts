import { ResponseCode } from '../../remoting/codes.ts';
import type { cleanBrokerData } from '../../remoting/commands/controller/clean-broker-data.ts';
import { type DecodedHeader, required } from '../../remoting/header.ts';
import {
  successDecision,
  type ControllerDecision,
  type DecisionContext,
  errorDecision,
  withEvent,
} from './decision.ts';
import { masterLostEvent } from './elect-master.ts';

/**
 * Handles CLEAN_BROKER_DATA (1011): removes some brokers or a whole group. If `isCleanLivingBroker` is set, the whole
 * group is always removed.
 */
export function decideBrokerCleanup(
  { replicas, living }: DecisionContext,
  request: DecodedHeader<typeof cleanBrokerData.request>,
): ControllerDecision {
  const brokerName = required(request.brokerName, 'brokerName');
  const set = replicas.set(brokerName);
  const asked = request.isCleanLivingBroker ? '' : (request.brokerControllerIdsToClean ?? '');
  const ids = asked.trim() === '' ? '' : asked;
  const hasMaster = set !== undefined && set.masterBrokerId !== null;
  if (!request.isCleanLivingBroker && ids === '' && hasMaster) return stillAliveError(brokerName);
  // Trailing empty items are dropped, as in Java. A list of only separators is invalid and must not remove the whole
  // group.
  const brokerIds = ids === '' ? [] : ids.replace(/;+$/, '').split(';');
  const illegal = brokerIds.find((text) => !/^[+-]?\d{1,15}$/.test(text));
  if (illegal !== undefined) {
    const exception = `java.lang.NumberFormatException: For input string: "${illegal}"`;
    return fail(`Please set the option <brokerControllerIdsToClean> according to the format, exception: ${exception}`);
  }
  const brokerIdSetToClean = brokerIds.map(Number);
  const isLiving = (id: number) => living(required(request.clusterName, 'clusterName'), brokerName, id) !== undefined;
  const livingId = brokerIdSetToClean.find(isLiving);
  if (livingId !== undefined) return stillAliveError(`[${brokerName},  ${livingId}]`);
  if (set === undefined) return fail(`Broker ${brokerName} is not existed,clean broker data failure.`);
  const event = { brokerName, brokerIdSetToClean: ids === '' ? null : brokerIdSetToClean };
  const removesMaster = set.masterBrokerId !== null && brokerIdSetToClean.includes(set.masterBrokerId);
  // Raise the master epoch first: Apache's slaves request a new master only when they see a higher epoch.
  const before = removesMaster ? withEvent(successDecision(null), masterLostEvent(brokerName)) : successDecision(null);
  return withEvent(before, { eventType: 'CLEAN_BROKER_DATA_EVENT', ...event });
}

function stillAliveError(who: string): ControllerDecision {
  return fail(`Broker ${who} is still alive, clean up failure`);
}

function fail(remark: string): ControllerDecision {
  return errorDecision(ResponseCode.CONTROLLER_INVALID_CLEAN_BROKER_METADATA, remark);
}
