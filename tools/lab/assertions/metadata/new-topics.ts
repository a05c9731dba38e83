import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { drainBroker } from '../../traffic/drain.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { listText } from '../../../base/text/list.ts';
import { until } from '../../../base/waiting/until.ts';
import { explainRefusedCopy } from './copy-permission.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

const topics = Array.from({ length: 5 }, (_, i) => `New-${i}`);

/** Topics created just before the master fails, each with one message. */
export class NewTopicsFailoverCheck {
  readonly #trial: Trial;
  readonly #acknowledged: string[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async fill(): Promise<void> {
    const address = plannedAddress(await this.#trial.master());
    const { group: brokerName, operator } = this.#trial;
    for (const topic of topics) {
      await operator.createTopic(address, { topicName: topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
      const queue = { topic, brokerName, queueId: 0 };
      const { outcome } = await operator.send(address, 'PID_new_topics', queue, { body: Buffer.from(topic) });
      if (outcome.kind === 'SEND_OK') this.#acknowledged.push(topic);
    }
    this.#trial.observe(
      'filled',
      this.#acknowledged.length,
      `${this.#acknowledged.length} topics with an acknowledged message`,
    );
    if (this.#acknowledged.length === 0) throw new ConditionFailure('No message was acknowledged.', { isLate: true });
  }

  async assertOn(servers: readonly PlannedServer[]): Promise<void> {
    const { operator } = this.#trial;
    const addresses = servers.map(plannedAddress);
    const poll = () =>
      Promise.all(addresses.flatMap((address) => topics.map((topic) => operator.topicStats(address, topic))));
    try {
      await until(
        `${servers.map(({ name }) => name).join(', ')} have the new topics`,
        poll,
        () => true,
        tableCopyDeadline(this.#trial),
      );
    } catch (thrown) {
      throw await explainRefusedCopy(this.#trial, thrown);
    }
  }

  /**
   * Waits until each topic with an acknowledged message is routed to this master, and the master serves that message.
   */
  async assertReadableFrom(server: PlannedServer): Promise<void> {
    const { group, operator } = this.#trial;
    const address = plannedAddress(server);
    const lacks = async (topic: string) => {
      const routed = (await this.#trial.routes(topic)).every(({ master }) => master === address);
      const from = { topic, brokerName: group, address, consumer: 'new-topics' };
      return routed && (await drainBroker(operator, from)).length === 1 ? [] : [topic];
    };
    const poll = async () => (await Promise.all(this.#acknowledged.map(lacks))).flat();
    const none = (missing: readonly string[]) => missing.length === 0;
    await until(
      'the new master returns the messages of every new topic',
      poll,
      none,
      this.#trial.within('online'),
      (missing) => `${server.name} had no route or not exactly one message for ${listText(missing)}`,
    );
  }
}
