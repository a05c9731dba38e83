import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { ensureTopicOnBroker } from '../provide-topic.ts';
import { messageKinds, type WorkloadPart } from './kinds.ts';
import { popRetryTopic } from './pop-consumer.ts';

export interface WorkloadTopicOptions {
  /** The addresses of the brokers that get the topics, masters first. */
  readonly brokers: readonly string[];
  readonly parts: readonly WorkloadPart[];
  readonly deadline: Deadline;
}

export async function createWorkloadTopics(
  operator: Operator,
  { brokers, parts, deadline }: WorkloadTopicOptions,
): Promise<void> {
  const configOf = (topicName: string, queues: number) => ({
    topicName,
    readQueueNums: queues,
    writeQueueNums: queues,
    perm: 6,
  });
  const configs = parts
    .filter((part) => part !== 'typed-topics')
    .map((kind) => {
      const { topic, queues, type } = messageKinds[kind];
      return Object.assign(
        configOf(topic, queues),
        parts.includes('typed-topics') ? { attributes: `+message.type=${type}` } : {},
      );
    });
  const topics = configs.map(({ topicName }) => topicName);
  // Create the POP retry topic on every replica, as a cluster that has been running for a while would have it.
  if (parts.includes('pop')) configs.push(configOf(popRetryTopic, 1));
  for (const address of brokers)
    for (const config of configs) await ensureTopicOnBroker(operator, address, config, deadline);
  const routes = () => Promise.all(topics.map((topic) => operator.topicRoute(topic)));
  await until('the topics of the workload have routes', routes, () => true, deadline);
}
