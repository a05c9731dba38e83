import type { TopicConfig } from '../../../reference-impl/client/broker-calls.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { RefusedError } from '../../../reference-impl/client/refused.ts';
import { type Deadline, until } from '../../base/waiting/until.ts';

/**
 * Resolves when a broker has the topic. A fixed slave of 5.x would copy it only after a minute, so it is created there
 * too. A slave of 4.9 refuses that, and copies it from its master within 10 s.
 */
export async function provideTopic(
  operator: Operator,
  address: string,
  config: TopicConfig,
  deadline: Deadline,
): Promise<void> {
  const provide = () =>
    operator.createTopic(address, config).catch(async (thrown: unknown) => {
      if (!(thrown instanceof RefusedError && Object.hasOwn(await operator.topicConfigs(address), config.topicName)))
        throw thrown;
    });
  await until(`${config.topicName} is created`, provide, () => true, { ...deadline, pollMs: 300 });
}
