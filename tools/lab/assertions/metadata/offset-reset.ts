import type { GroupOffset } from '../../../../reference-impl/client/offset-calls.ts';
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
    await this.#setBack((address, place) => this.#trial.operator.commitOffset(address, { ...place, offset: setTo }));
  }

  /** Like `reset`, but through the broker, which must also tell the group's consumer at its next pull. */
  async resetRunningConsumer(): Promise<void> {
    const request = { group: consumerGroup, timestamp: -1, isForce: true, queueId, offset: setTo };
    await this.#setBack((address, { topic }) => this.#trial.operator.resetOffset(address, { ...request, topic }));
  }

  /** Pulls as a consumer does that still has its offset from before the reset. */
  async assertNextPullSetBack(): Promise<void> {
    const { operator, traffic } = this.#trial;
    const { name, address } = await this.#trial.listedMaster();
    const place = { consumerGroup, topic: traffic.topic, queueId, queueOffset: readTo };
    const { nextBeginOffset } = await operator.pull(address, { ...place, maxMsgNums: 1, suspendTimeoutMillis: 0 });
    if (nextBeginOffset === setTo) return;
    throw new ConditionFailure(
      `${name} lets the consumer go on at offset ${nextBeginOffset}, but an operator had reset it to ${setTo}.`,
      { id: 'pending-reset-kept', fields: { next: String(nextBeginOffset) } },
    );
  }

  async #setBack(rewind: (address: string, place: Omit<GroupOffset, 'offset'>) => Promise<unknown>): Promise<void> {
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
    await rewind(master, { topic: traffic.topic, consumerGroup, queueId });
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
