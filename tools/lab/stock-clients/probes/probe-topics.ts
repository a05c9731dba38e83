// The topics of the stock clients. Nothing can be sent while a group has no master, so the consumers get their messages
// in advance: a backlog, and timer messages of which one is due every second.
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import { Inconclusive } from '../../../base/errors.ts';
import pMap from 'p-map';
import { until } from '../../../base/waiting/until.ts';
import { type ClientKind, clientKinds } from '../../judge/invariants/client-kinds.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { ensureTopicOnBroker } from '../../traffic/provide-topic.ts';
import type { Trial } from '../../trial/trial.ts';

/** The prefix of each client's producer or consumer group. The client's kind follows it. */
export const probeGroupPrefix = 'Probe-';

const backlogTopic = 'Probe-backlog';
const configOf = (topicName: string) => ({ topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });

export function probeTopicName(kind: ClientKind): string {
  return clientKinds[kind].sends || kind === 'timer' ? `Probe-${kind}` : backlogTopic;
}

/**
 * Creates the topics, with messages for `seconds`. Only the group under test has the backlog; the other topics are on
 * every group.
 */
export async function createProbeTopics(trial: Trial, kinds: readonly ClientKind[], seconds: number): Promise<void> {
  const { operator, cluster, group } = trial;
  const topics = new Set([backlogTopic, ...kinds.map(probeTopicName)]);
  for (const name of cluster.groups) {
    const poll = () => cluster.observer.master(name);
    const { address } = await until(`${name} has a master`, poll, () => true, trial.within('online'));
    for (const topicName of topics)
      if (name === group || topicName !== backlogTopic) await operator.createTopic(address, configOf(topicName));
  }
  for (const slave of await trial.slaves())
    for (const topicName of topics)
      await ensureTopicOnBroker(operator, plannedAddress(slave), configOf(topicName), trial.within('online'));
  if (kinds.includes('pop')) await usePop(trial);
  const startMs = Date.now();
  if (kinds.includes('timer'))
    await fill(trial, probeTopicName('timer'), seconds, (n) => ({ TIMER_DELIVER_MS: String(startMs + n * 1000) }));
  await fill(trial, backlogTopic, seconds, () => ({}));
}

export async function awaitBacklogOnReplicas(trial: Trial, seconds: number): Promise<void> {
  const hasAll = async (address: string) => (await trial.operator.maxOffset(address, backlogTopic, 0)) >= seconds;
  const poll = () => Promise.all(trial.running.map(plannedAddress).map(hasAll));
  await until('every replica has the backlog', poll, (all) => all.every(Boolean), {
    ...trial.within('online'),
    pollMs: 500,
  });
}

/**
 * Sends `count` messages to a topic. The key and the body of each message are its number. Each also has a `label`
 * property, by which a known issue is recognized in a broker's log.
 */
async function fill(
  trial: Trial,
  topic: string,
  count: number,
  propertiesOf: (n: number) => Record<string, string>,
): Promise<void> {
  const address = plannedAddress(await trial.master());
  const queue = { topic, brokerName: trial.group, queueId: 0 };
  const send = async (n: number) => {
    const message = {
      keys: String(n),
      body: Buffer.from(String(n)),
      properties: { ...propertiesOf(n), label: `${topic}-${n}` },
    };
    const poll = async () => (await trial.operator.send(address, probeGroupPrefix, queue, message)).outcome.kind;
    await until(`a message for ${topic} is stored`, poll, (kind) => kind !== 'refused', trial.within('switch'));
  };
  // Send concurrently. The order need not be exact, because a consumer that gets a later message first soon gets the
  // earlier one too.
  await pMap(Array.from({ length: count }).keys(), send, { concurrency: 4 });
}

async function usePop(trial: Trial): Promise<void> {
  const subscription = { topic: probeTopicName('pop'), consumerGroup: `${probeGroupPrefix}pop` };
  for (const server of [await trial.master(), ...(await trial.slaves())])
    await trial.operator
      .setRequestMode(trial.cluster.addressOf(server), { ...subscription, mode: 'POP', popShareQueueNum: 0 })
      .catch((thrown: unknown) => {
        if (!(thrown instanceof RefusedError)) throw thrown;
        throw new Inconclusive(`${server.name} refuses POP consumers: ${thrown.message}`);
      });
}
