import path from 'node:path';
import { createOperator } from '../../../../reference-impl/client/operator.ts';
import type { PoppedMessage } from '../../../../reference-impl/client/pop-calls.ts';
import { createProducer, type Producer } from '../../../../reference-impl/client/producer.ts';
import { brokerAddress } from '../../../../reference-impl/client/queues.ts';
import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { keyOf } from '../../judge/history/contents.ts';
import type { PopStep } from '../../judge/invariants/pop.ts';
import type { TimerStep } from '../../judge/invariants/timers.ts';
import { awaitOffsetsOnSlaves } from '../../assertions/metadata/consumer-offsets.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { type PendingOptions, pendingIntervals } from '../../traffic/pending-options.ts';
import type { PendingTraffic } from '../../traffic/pending-traffic.ts';
import { atFixedRate } from '../../traffic/loops.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { contentsOf } from '../../traffic/lab-messages.ts';

/** A delay level that no other traffic uses, so the broker has no offset for it yet. */
const level = { number: 2, delayMs: 5_000 };

export async function sendFirstDelayedMessage(options: PendingOptions): Promise<PendingTraffic> {
  return await sendOneDueAt(options, Date.now() + level.delayMs, { [PropertyName.DELAY]: String(level.number) });
}

export const singleTimerSeconds = 8;

export async function sendSingleTimerMessage(options: PendingOptions): Promise<PendingTraffic> {
  const dueMs = Date.now() + singleTimerSeconds * 1000;
  return await sendOneDueAt(options, dueMs, { TIMER_DELIVER_MS: String(dueMs) });
}

async function sendOneDueAt(
  options: PendingOptions,
  dueMs: number,
  properties: Readonly<Record<string, string>>,
): Promise<PendingTraffic> {
  const producer = createProducer({ ...options.client, ...pendingIntervals, producerGroup: `PG_${options.topic}` });
  const key = `${options.run}-0`;
  await send(producer, options, key, properties);
  const steps: readonly TimerStep[] = [{ what: 'sent', key, dueMs, atMs: Date.now(), outcome: 'SEND_OK' }];
  return {
    history: { kind: 'timer', steps },
    stopSending: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => producer.close(),
  };
}

const reviveGroup = 'CID_RMQ_SYS_REVIVE_GROUP';
/** The invisible time of a popped message, in ms. */
const invisibleTime = 2_000;

/**
 * A POP consumer pops and acknowledges one message. Once the slaves have copied that progress, it pops a second one,
 * and acknowledges it only when it is redelivered.
 * @param awaitsFault the second message is popped only once the next fault has begun, and this function does not wait for that
 */
export async function startForgetfulPopConsumer(
  options: PendingOptions,
  trial: Trial,
  awaitsFault: boolean,
): Promise<PendingTraffic> {
  const { client, topic, run } = options;
  await using resources = new AsyncDisposableStack();
  const producer = resources.use(createProducer({ ...client, ...pendingIntervals, producerGroup: `PG_${topic}` }));
  const operator = resources.use(createOperator(client));
  const consumerGroup = `CG_${topic}`;
  const forgotten = `${run}-1`;
  const steps: PopStep[] = [];
  let isPaused = () => false;
  let taken = Promise.resolve();

  async function take(): Promise<void> {
    if (isPaused()) return;
    const route = await operator.topicRoute(topic);
    const address = brokerAddress(route, trial.group, 0);
    if (address === null) return;
    const request = { brokerName: trial.group, consumerGroup, topic, maxMsgNums: 1, invisibleTime, pollTime: 200 };
    for (const popped of await operator.pop(address, request)) await consume(address, popped);
  }

  async function consume(address: string, popped: PoppedMessage): Promise<void> {
    const key = keyOf(popped.message);
    const seen = { key, untilMs: popped.popTime + popped.invisibleTime };
    const isFirst = !steps.some((step) => step.what === 'given' && step.key === key);
    steps.push({ what: 'given', ...seen, atMs: popped.popTime });
    if (key === forgotten && isFirst) return;
    await operator.ack(address, consumerGroup, popped);
    steps.push({ what: 'acknowledged', ...seen, atMs: Date.now() });
  }

  async function sent(key: string): Promise<void> {
    await send(producer, options, key);
    steps.push({ what: 'sent', key, outcome: 'SEND_OK', atMs: Date.now() });
  }

  const has = (what: PopStep['what'], key: string) => () =>
    steps.some((step) => step.what === what && step.key === key);
  // Ignore errors, since there may be no master.
  const taking = atFixedRate(10, () => (taken = take().catch(() => undefined)));
  resources.defer(() => taking.stop());
  await sent(`${run}-0`);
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
  await sent(forgotten);
  const earlierFaults = trial.faults.all.length;
  isPaused = () => awaitsFault && trial.faults.all.length === earlierFaults;
  if (!awaitsFault)
    await until('a POP consumer receives another message', has('given', forgotten), Boolean, trial.within('switch'));
  const ending = resources.move();
  return {
    history: { kind: 'pop', steps },
    stopSending: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => ending.disposeAsync(),
  };
}

async function send(
  producer: Producer,
  { topic, file }: PendingOptions,
  key: string,
  properties: Readonly<Record<string, string>> = {},
): Promise<void> {
  const [queue] = await producer.publishQueues(topic);
  const contents = contentsOf(key);
  const outcome = await producer.send(queue ?? { topic, brokerName: '', queueId: 0 }, {
    ...contents,
    properties: { ...contents.properties, ...properties },
  });
  if (outcome.kind !== 'SEND_OK') throw new ConditionFailure(`A message ended with ${outcome.kind}: ${outcome.remark}`);
  noteAcknowledged(path.dirname(file), key);
}
