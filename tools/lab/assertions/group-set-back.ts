import { addressOf, type PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import { everySlaveHas } from './consumer-offsets.ts';
import { groupDefaults } from './copied-tables.ts';

const consumerGroup = 'GID_set_back';
const [queueId, otherQueueId] = [0, 1];
/** Where it has read to, and where an operator wants it to begin again. */
const [readTo, setTo] = [2, 1];

/** A consumer group that nobody runs at the moment, and that an operator lets read messages of a trial again. */
export class GroupSetBack {
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** As `resetOffsetByTime` does it for one queue; resolves when every slave had the time to copy it. */
  async setBack(): Promise<void> {
    const { operator, traffic } = this.#trial;
    const master = addressOf(await this.#trial.master());
    const poll = () => operator.maxOffset(master, traffic.topic, queueId);
    const enough = (messages: number) => messages >= readTo;
    await until(
      'the queue has messages to read again',
      poll,
      enough,
      this.#trial.within('switch'),
      (messages) => `it had ${messages} of the ${readTo} that are needed`,
    );
    await operator.createSubscriptionGroup(master, { ...groupDefaults, groupName: consumerGroup });
    const commit = (id: number, offset: number) =>
      operator.commitOffset(master, { topic: traffic.topic, consumerGroup, queueId: id, offset });
    const isCopied = (id: number) =>
      everySlaveHas(this.#trial, 'the last offset of the group', (offsets) => offsets[this.#key]?.[id] === readTo);
    await commit(queueId, readTo);
    await isCopied(queueId);
    await commit(queueId, setTo);
    // Who has this one has copied after the order.
    await commit(otherQueueId, readTo);
    await isCopied(otherQueueId);
  }

  /** This replica lets the group begin where the operator set it. */
  async isKeptBy(server: PlannedServer): Promise<void> {
    const offset = (await this.#trial.operator.consumerOffsets(addressOf(server)))[this.#key]?.[queueId] ?? null;
    const text = `${server.name} starts the consumer group at offset ${offset}, but an operator had reset it to ${setTo}`;
    this.#trial.observe('set back', offset ?? 'nowhere', text);
    if (offset !== setTo) throw new ConditionFailure(`${text}.`, { id: 'offset-reset-kept' });
  }

  get #key(): string {
    return `${this.#trial.traffic.topic}@${consumerGroup}`;
  }
}
