import type { TopicConfig } from '../../../reference-impl/client/broker-calls.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { RefusedError } from '../../../reference-impl/client/refused.ts';
import { type Deadline, until } from '../../base/waiting/until.ts';

/**
 * Creates a topic on a broker, and resolves when the broker has it. Use it for slaves too: a 5.x slave with a fixed
 * role would copy the topic only after a minute. A 4.9 slave refuses the request, but copies the topic from its master
 * within 10 s.
 * @param hasStalledDisk such a broker takes the topic, but may not answer, because it cannot make the change durable
 */
export async function ensureTopicOnBroker(
  operator: Operator,
  address: string,
  config: TopicConfig,
  deadline: Deadline,
  hasStalledDisk = false,
): Promise<void> {
  const provide = () =>
    operator.createTopic(address, config).catch(async (thrown: unknown) => {
      if (!(thrown instanceof RefusedError || hasStalledDisk)) throw thrown;
      if (!Object.hasOwn(await operator.topicConfigs(address), config.topicName)) throw thrown;
    });
  await until(`${config.topicName} is created`, provide, () => true, { ...deadline, pollMs: 300 });
}
