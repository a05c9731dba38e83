import type { PoppedMessage } from '../../../../reference-impl/client/pop-calls.ts';
import { awaitOffsetsOnSlaves } from '../../assertions/metadata/consumer-offsets.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import {
  type PendingTraffic,
  createPendingClients,
  type PendingTrafficOptions,
} from '../../traffic/pending/pending-traffic.ts';
import { startFixedRateLoop } from '../../traffic/loops.ts';
import type { Trial } from '../../trial/trial.ts';
import { popLeaseEvent } from '../../traffic/pending/pop.ts';
import { popFromEachMaster } from '../../traffic/pop-consumer.ts';
import { type SendRequestResult, type DeliveryDelay, delayByLevel, delayByTimer } from '../../traffic/sender.ts';
import type { ServingBroker } from '../../traffic/workload/served-queues.ts';
import type { MessageFollowUp } from '../../judge/history/ledger.ts';
import { keyAndAlteration } from '../../traffic/deliveries.ts';
import { acknowledgePopped } from '../../traffic/writes/pop-acknowledgement.ts';

/** Sends one message with delay level 2. No other traffic uses that level, so the broker has no offset for it yet. */
export async function sendFirstDelayedMessage(options: PendingTrafficOptions): Promise<PendingTraffic> {
  return await sendHeld(options, 'delayed', delayByLevel(2));
}

export const singleTimerSeconds = 8;

export async function sendSingleTimerMessage(options: PendingTrafficOptions): Promise<PendingTraffic> {
  return await sendHeld(options, 'timer', delayByTimer(Date.now() + singleTimerSeconds * 1000));
}

async function sendHeld(
  options: PendingTrafficOptions,
  kind: 'delayed' | 'timer',
  { dueMs, properties }: DeliveryDelay,
): Promise<PendingTraffic> {
  const { rows, resources, send } = createPendingClients(options);
  await using _clients = resources;
  assertAcknowledged(await send({ kind, dueMs, isProtected: true }, properties, 0));
  return {
    rows,
    stopSending: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

const reviveGroup = 'CID_RMQ_SYS_REVIVE_GROUP';
/** The invisible time of a popped message, in ms. */
const invisibleTime = 2_000;

/**
 * Starts a POP consumer that pops and acknowledges one message. Once the slaves have copied that progress, it pops a
 * second message, and acknowledges it only when it is redelivered.
 * @param awaitsFault if true, the second message is popped only after the next fault has begun, and this function
 * returns without waiting for that
 */
export async function startPopConsumerSkippingAck(
  options: PendingTrafficOptions,
  trial: Trial,
  awaitsFault: boolean,
): Promise<PendingTraffic> {
  const { topic, run } = options;
  const { rows, resources, operator, note, received, send, begin } = createPendingClients(options);
  await using untilStarted = new AsyncDisposableStack();
  untilStarted.use(resources);
  const request = { consumerGroup: `CG_${topic}`, topic, maxMsgNums: 1, invisibleTime, pollTime: 200 };
  const forgotten = `${run}-1`;
  let isPaused = () => false;
  let taken = Promise.resolve();

  async function consume(popped: PoppedMessage, { address }: ServingBroker): Promise<void> {
    const given = popLeaseEvent(popped);
    const isFirst = !has('given', given.key)();
    received(keyAndAlteration(popped.message));
    note(given);
    if (given.key === forgotten && isFirst) return;
    const row = await acknowledgePopped(operator, { ...request, address }, popped);
    if (row.outcome === 'SEND_OK') note(row);
  }

  const has = (what: MessageFollowUp['what'], key: string) => () =>
    rows.followUps.some((followUp) => followUp.what === what && followUp.key === key);
  const sendProtected = async () => assertAcknowledged(await send({ kind: 'pop', isProtected: true }, undefined, 0));
  const taking = startFixedRateLoop(10, () =>
    isPaused() ? taken : (taken = popFromEachMaster(operator, request, consume)),
  );
  resources.defer(() => taking.stop());
  await sendProtected();
  await until(
    'a POP consumer acknowledges a message',
    has('acknowledged', `${run}-0`),
    Boolean,
    trial.within('switch'),
  );
  const isDone = (name: string) => name.endsWith(`@${reviveGroup}`);
  await awaitOffsetsOnSlaves(trial, "the master's progress with POP messages", (offsets) =>
    Object.keys(offsets).some(isDone),
  );
  isPaused = () => true;
  await taken;
  await sendProtected();
  const earlierFaults = trial.faults.all.length;
  isPaused = () => awaitsFault && trial.faults.all.length === earlierFaults;
  if (!awaitsFault)
    await until('a POP consumer receives another message', has('given', forgotten), Boolean, trial.within('switch'));
  untilStarted.move();
  return begin();
}

function assertAcknowledged({ outcome }: SendRequestResult): void {
  if (outcome.kind !== 'SEND_OK')
    throw new ConditionFailure(`A message ended with ${outcome.kind}: ${outcome.remark}`, { isLate: true });
}
