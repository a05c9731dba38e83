import { until } from '../../../base/waiting/until.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

const inFlight = 8;

/** Creates more topics than fit into one page of a slave's table copy. */
export class ManyTopicsCopyCheck {
  readonly #trial: Trial;
  #names: readonly string[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async create(count: number): Promise<void> {
    const master = plannedAddress(await this.#trial.master());
    this.#names = Array.from({ length: count }, (_, i) => `Many-${i}`);
    const remaining = this.#names.values();
    const createRemaining = async () => {
      for (const topicName of remaining)
        await this.#trial.operator.createTopic(master, { topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
    };
    await Promise.all(Array.from({ length: inFlight }, createRemaining));
  }

  async assertOn(server: PlannedServer): Promise<void> {
    const total = this.#names.length;
    const poll = async () => {
      const topics = await this.#trial.operator.topicConfigs(plannedAddress(server));
      return this.#names.filter((name) => name in topics).length;
    };
    await until(
      `${server.name} has all ${total} topics`,
      poll,
      (count) => count === total,
      { ...tableCopyDeadline(this.#trial, 'switch'), pollMs: 1_000, id: 'many-topics-copied' },
      (count) => ({ seen: `it had ${count}`, fields: { copied: String(count) } }),
    );
  }
}
