import { deliveryOf } from '../traffic/deliveries.ts';
import { newestMaster, checkMasterStanding } from '../assertions/messages/master-read.ts';
import type { SendAttempt, Violation, Delivery } from '../judge/history/ledger.ts';
import { groupEvidence } from '../assertions/messages/message-evidence.ts';
import { noteAcknowledged } from '../run/history-file.ts';
import { type BackgroundLoop, startFixedRateLoop } from '../traffic/loops.ts';
import type { Trial } from '../trial/trial.ts';
import { FinalRestartMessages } from './ending-messages.ts';
import { DirectSender } from '../trial/direct-sender.ts';
import { arrivalEvidence } from '../judge/history/messages-reading.ts';
import { changedTopicName } from '../assertions/checks/changed-topic.ts';

/** No other check sends to this queue. */
const queueId = 2;
const perSecond = 20;

/**
 * Sends messages at a steady rate during the audit's final restarts, when the scenario's producers have stopped. The
 * messages go to the master that a NameServer listed last, so that a master that is cut off or has just restarted
 * receives sends too.
 */
export class SteadyWrites implements Disposable {
  isPaused = false;
  readonly #trial: Trial;
  readonly #acknowledged: SendAttempt[] = [];
  readonly #sending: BackgroundLoop;
  #count = 0;
  #hasStopped = false;
  #master: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    trial.with(FinalRestartMessages).unchecked.set(this, () => this.lost());
    this.#sending = startFixedRateLoop(perSecond, async () => {
      if (!this.isPaused) await this.#send();
    });
  }

  /**
   * Stops sending. Returns a violation for acknowledged messages that the settings protect and the master does not
   * have.
   */
  async lost(): Promise<readonly Violation[]> {
    this[Symbol.dispose]();
    const trial = this.#trial;
    const sent = this.#acknowledged;
    trial.with(FinalRestartMessages).unchecked.delete(this);
    if (sent.length === 0) return [];
    let reads = 0;
    const read = async () => {
      // Send another message before each repeated read. New writes advance the queue past the offsets of any truncated
      // messages, which shows that further waiting is pointless.
      if (reads++ > 0) await this.#send();
      const { name, address } = await newestMaster(trial);
      const served = await this.#served(address);
      return {
        ...arrivalEvidence(sent, served),
        standing: await checkMasterStanding(trial, name),
        group: groupEvidence(trial),
      } as const;
    };
    const { reading } = await trial.history.poll('every acknowledged message is readable', read, {
      ...trial.within('switch'),
      pollMs: 50,
    });
    const { violations } = trial.history.record(reading);
    trial.with(FinalRestartMessages).losses.push(...violations);
    return violations;
  }

  /**
   * Stops sending. It does not wait for sends in flight, because sends to a dead master finish only when they time out.
   */
  [Symbol.dispose](): void {
    this.#hasStopped = true;
    void this.#sending.stop();
  }

  async #send(): Promise<void> {
    const { cluster, group, replicas } = this.#trial;
    this.#master = cluster.observer.lastListed(group) ?? this.#master;
    const master = replicas.find(({ name }) => name === this.#master);
    if (master === undefined) return;
    const key = `write-${Date.now()}-${this.#count++}`;
    const { outcome, rows } = await this.#trial
      .with(DirectSender)
      .send(master, { topic: changedTopicName, queueId }, { keys: [key] });
    if (outcome.kind !== 'SEND_OK' || this.#hasStopped) return;
    noteAcknowledged(this.#trial.options.evidenceFolder, key);
    this.#acknowledged.push(...rows);
  }

  async #served(address: string): Promise<Delivery[]> {
    const { operator, group: brokerName } = this.#trial;
    const fromOffset = Math.min(...this.#acknowledged.map(({ queueOffset }) => queueOffset!));
    const toOffset = await operator.maxOffset(address, changedTopicName, queueId);
    const served: Delivery[] = [];
    for await (const messages of operator.readQueue(address, {
      topic: changedTopicName,
      queueId,
      fromOffset,
      toOffset,
    }))
      served.push(...messages.map((message) => deliveryOf(message, { brokerName, address, consumer: 'verdict' })));
    return served;
  }
}
