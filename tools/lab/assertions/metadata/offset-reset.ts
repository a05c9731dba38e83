import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';
import { awaitOffsetsOnSlaves } from './consumer-offsets.ts';
import { subscriptionGroupDefaults } from './copied-tables.ts';

const consumerGroup = 'GID_set_back';
const queueId = 0;
const otherQueueId = 1;
/** The group's offset before and after the reset. */
const readTo = 2;
const setTo = 1;

/** Resets the offset of an idle consumer group, as an operator would, and checks that replicas keep the reset. */
export class OffsetReset {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Rewinds one queue's offset, like `resetOffsetByTime`, and resolves when every slave has copied the offsets after
   * that.
   */
  async reset(): Promise<void> {
    const { operator, traffic } = this.#trial;
    const master = plannedAddress(await this.#trial.master());
    const poll = () => operator.maxOffset(master, traffic.topic, queueId);
    const enough = (messages: number) => messages >= readTo;
    await until(
      'the queue has messages to read again',
      poll,
      enough,
      this.#trial.within('switch'),
      (messages) => `it had ${messages} of the ${readTo} that are needed`,
    );
    await operator.createSubscriptionGroup(master, { ...subscriptionGroupDefaults, groupName: consumerGroup });
    const commit = (id: number, offset: number) =>
      operator.commitOffset(master, { topic: traffic.topic, consumerGroup, queueId: id, offset });
    const isCopied = (id: number) =>
      awaitOffsetsOnSlaves(
        this.#trial,
        'the last offset of the group',
        (offsets) => offsets[this.#key]?.[id] === readTo,
      );
    await commit(queueId, readTo);
    await isCopied(queueId);
    await commit(queueId, setTo);
    // Commit a marker offset in another queue. A slave that has the marker must have copied the offsets after the
    // reset.
    await commit(otherQueueId, readTo);
    await isCopied(otherQueueId);
  }

  async assertKeptBy(server: PlannedServer): Promise<void> {
    const offset = (await this.#trial.operator.consumerOffsets(plannedAddress(server)))[this.#key]?.[queueId] ?? null;
    const text = `${server.name} starts the consumer group at offset ${offset}, but an operator had reset it to ${setTo}`;
    this.#trial.observe('set back', offset ?? 'nowhere', text);
    if (offset !== setTo) throw new ConditionFailure(`${text}.`, { id: 'offset-reset-kept' });
  }

  get #key(): string {
    return `${this.#trial.traffic.topic}@${consumerGroup}`;
  }
}
