import { TOOLS_CONSUMER } from '../../../reference-impl/client/pull.ts';
import { type Violation, violationsFromRows, repeatedRows, type SendRow } from '../judge/history/ledger.ts';
import type { Trial } from '../trial/trial.ts';
import { noteAcknowledged } from '../run/history-file.ts';
import { canRunCapabilityCheck } from './declared-capabilities.ts';
import { FinalRestartMessages } from './ending-messages.ts';
import { keyAndAlteration } from '../traffic/deliveries.ts';
import { type DeliveryDelay, delayByLevel, delayByTimer } from '../traffic/sender.ts';
import { DirectSender } from '../trial/direct-sender.ts';
import { arrivalEvidence } from '../judge/history/messages-reading.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';
import { hadClockJump } from '../judge/history/clock-jump.ts';

/** No other check sends to this queue. */
const queueId = 3;
/** Delays chosen so that the messages become due during the failover or restart. */
const dueMs = [1_000, 2_000, 3_000];

/** The maximum number of messages to pull. No scenario sends more scheduled messages than this. */
const maxPulledMessages = 32;

/** Timer and delayed messages that are sent to one master and must be delivered by a later one. */
export class ScheduledMessages {
  readonly #trial: Trial;
  readonly #hasTimers: boolean;
  readonly #acknowledged: SendRow[] = [];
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
    const { operator, cluster } = this.#trial;
    // After a clock jump, the broker's timer continues from the later time, so delivery times are unpredictable.
    if (hadClockJump(cluster.observer.history)) return;
    const { name, address } = await this.#trial.listedMaster();
    this.#first ??= { master: name, sentMs: Date.now() };
    this.#from ??= await operator.maxOffset(address, changedTopicName, queueId).catch(() => 0);
    const nowMs = Date.now();
    const timers = this.#hasTimers ? dueMs.map((ms) => delayByTimer(nowMs + ms)) : [];
    const kinds = [...timers, delayByLevel(1)];
    const send = async (hold: DeliveryDelay) => {
      const { properties } = hold;
      const key = `sent-${nowMs}-${Object.entries(properties).flat().join('-')}`;
      const { outcome } = await this.#trial
        .with(DirectSender)
        .send(cluster.server(name), { topic: changedTopicName, queueId }, { keys: [key], properties });
      // Only acknowledged messages must be delivered.
      if (outcome.kind !== 'SEND_OK') return;
      // A broker of release 4 ignores a timer, and delivers the message at once.
      const isHeld = cluster.server(name).target.release === 'new' || !timers.includes(hold);
      this.#acknowledged.push({ key, dueMs: isHeld ? hold.dueMs : undefined });
      this.#trial.with(FinalRestartMessages).unchecked.set(this, () => this.#countArrived());
      noteAcknowledged(this.#trial.options.evidenceFolder, key);
    };
    await Promise.all(kinds.map(send));
  }

  /**
   * Waits for delivery. Returns a violation for messages that are delivered twice, or are still missing at the
   * deadline.
   */
  async violations(): Promise<readonly Violation[]> {
    this.#trial.with(FinalRestartMessages).unchecked.delete(this);
    if (this.#acknowledged.length === 0) return [];
    const lost = await this.#trial.history.awaitMessages(
      'scheduled messages are delivered',
      () => this.#read(),
      this.#trial.within('switch'),
    );
    if (lost.length > 0) return lost;
    if (this.#wasInterrupted && !canRunCapabilityCheck(this.#trial, this.#trial.replicas, 'no-redelivery')) return [];
    return violationsFromRows(
      'waiting',
      repeatedRows((await this.#read()).stored),
      'scheduled messages are delivered twice',
    );
  }

  /**
   * Records which messages have arrived, without reporting the others as lost. This is used after the final restarts
   * have failed, when the group may be unable to deliver.
   */
  async #countArrived(): Promise<void> {
    this.#trial.history.record({ ...(await this.#read()), wait: 'none' });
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

  async #read() {
    const { address } = await this.#trial.listedMaster();
    const place = { consumerGroup: TOOLS_CONSUMER, topic: changedTopicName, queueId, queueOffset: this.#from! };
    const request = { ...place, maxMsgNums: maxPulledMessages, suspendTimeoutMillis: 0 };
    const { messages } = await this.#trial.operator.pull(address, request);
    const served = messages.map((message) =>
      Object.assign(keyAndAlteration(message), { storedMs: message.storeTimestamp }),
    );
    return { ...arrivalEvidence(this.#acknowledged, served, 'scheduled'), stored: served };
  }
}
