import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { checkArrival } from '../assertions/messages/arrival.ts';
import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import { noteAcknowledged, checkPresence } from '../run/history-file.ts';
import { hadClockJump } from './clock-jump.ts';
import { changedTopic } from './changes/changed-entries.ts';
import { canCheck } from './declared-capabilities.ts';
import { EndingMessages } from './ending-messages.ts';

/** No other check sends to this queue. */
const queueId = 3;
/** Delays chosen so that the messages become due during the failover or restart. */
const dueMs = [1_000, 2_000, 3_000];

/** No scenario sends more scheduled messages than this. */
const readMost = 32;

/** Timer and delayed messages that are sent to one master and must be delivered by a later one. */
export class ScheduledMessages {
  readonly #trial: Trial;
  readonly #hasTimers: boolean;
  /** The key of a message is also its body. */
  readonly #acknowledged: string[] = [];
  /** The queue's max offset before the first send. */
  #from: number | null = null;
  /** The master that received the first message, and when. */
  #first: { readonly master: string; readonly sentMs: number } | null = null;

  /** @param hasTimers if false, only delayed messages are sent */
  constructor(trial: Trial, hasTimers = true) {
    this.#trial = trial;
    this.#hasTimers = hasTimers;
  }

  async send(): Promise<void> {
    const { operator, group, cluster } = this.#trial;
    // After a clock jump, the broker's timer continues from the later time, so delivery times are unpredictable.
    if (hadClockJump(cluster.observer.history)) return;
    const { name, address } = await this.#trial.listedMaster();
    this.#first ??= { master: name, sentMs: Date.now() };
    const target = { topic: changedTopic, brokerName: group, queueId };
    this.#from ??= await operator.maxOffset(address, changedTopic, queueId).catch(() => 0);
    const nowMs = Date.now();
    const timers = this.#hasTimers ? dueMs.map((ms) => ({ TIMER_DELIVER_MS: String(nowMs + ms) })) : [];
    const kinds = [...timers, { DELAY: '1' }];
    const send = async (properties: Readonly<Record<string, string>>) => {
      const text = `sent-${nowMs}-${Object.entries(properties).flat().join('-')}`;
      const sent = await operator
        .send(address, 'PG_waiting', target, { body: Buffer.from(text), properties: { ...properties, KEYS: text } })
        .catch(() => null);
      // Only acknowledged messages must be delivered.
      if (sent?.outcome.kind !== 'SEND_OK') return;
      this.#acknowledged.push(text);
      this.#trial.with(EndingMessages).unchecked.set(this, () => this.#countArrived());
      noteAcknowledged(this.#trial.options.evidenceFolder, text);
    };
    await Promise.all(kinds.map(send));
  }

  /**
   * Waits for delivery. Returns a violation for messages that are delivered twice, or are still missing at the
   * deadline.
   */
  async violations(): Promise<readonly Violation[]> {
    this.#trial.with(EndingMessages).unchecked.delete(this);
    if (this.#acknowledged.length === 0) return [];
    const seen: { delivered: string[] | null } = { delivered: null };
    const missing = () => this.#acknowledged.filter((text) => !seen.delivered!.includes(text));
    const look = async () => {
      seen.delivered = await this.#delivered();
      return missing();
    };
    const isNone = (texts: readonly string[]) => texts.length === 0;
    const waiting = until('scheduled messages are delivered', look, isNone, this.#trial.within('switch'));
    const lost = await checkArrival(
      this.#trial.options.evidenceFolder,
      [{ kind: 'scheduled', sent: this.#acknowledged.map((key) => ({ key })) }],
      waiting,
      () => seen.delivered,
    );
    if (lost.length > 0) return lost;
    if (this.#wasInterrupted && !canCheck(this.#trial, this.#trial.replicas, 'no-redelivery')) return [];
    const twice = seen.delivered!.filter((text, index, all) => all.indexOf(text) < index);
    return violationsOf('waiting', rowsOf(twice), 'scheduled messages are delivered twice');
  }

  /** After a failed ending, the group may be unable to deliver, so a missing message is not called lost. */
  async #countArrived(): Promise<void> {
    const found = new Set(await this.#delivered());
    const sent = this.#acknowledged.filter((key) => found.has(key)).map((key) => ({ key }));
    checkPresence(this.#trial.options.evidenceFolder, { kind: 'scheduled', sent, found });
  }

  get #wasInterrupted(): boolean {
    const { master, sentMs } = this.#first!;
    const since = this.#trial.cluster.observer.history.filter(({ atMs }) => atMs >= sentMs);
    return since.some((event) =>
      event.kind === 'process'
        ? event.what === 'SIGKILL'
        : 'master' in event && event.master !== null && event.master !== master,
    );
  }

  async #delivered(): Promise<string[]> {
    const { address } = await this.#trial.listedMaster();
    const place = { consumerGroup: TOOLS_CONSUMER, topic: changedTopic, queueId, queueOffset: this.#from! };
    const request = { ...place, maxMsgNums: readMost, suspendTimeoutMillis: 0 };
    return (await this.#trial.operator.pull(address, request)).messages.map(({ body }) => body.toString());
  }
}

function rowsOf(texts: readonly string[]): object[] {
  return texts.map((message) => ({ queueId, message }));
}
