import type { Violation } from '../check/ledger.ts';
import { unprotectedTimes } from '../assertions/unprotected-times.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { isOn } from '../../base/input/settings-file.ts';
import { type Steady, steadily } from '../traffic/steady.ts';
import type { Trial } from '../trial/trial.ts';
import { changedTopic } from './changed-entries.ts';

/** No other check sends to this queue. */
const queueId = 2;
const perSecond = 20;

interface Write {
  readonly body: string;
  readonly broker: string;
  readonly queueOffset: number;
  readonly sentMs: number;
}

/**
 * Traffic during an ending, when the producers of the scenario have stopped. It goes to the master that was listed last, so that a
 * master that is cut off or has just restarted gets sends, too.
 */
export class SteadyWrites implements Disposable {
  readonly #trial: Trial;
  readonly #acknowledged: Write[] = [];
  readonly #sending: Steady;
  #count = 0;
  #master: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#sending = steadily(perSecond, () => this.#send());
  }

  /** Stops sending. Returns a violation for acknowledged messages that the settings protect and the master does not have. */
  async lost(): Promise<Violation[]> {
    this[Symbol.dispose]();
    const promised = this.#promised();
    if (promised.length === 0) return [];
    let lost: readonly Write[] = [];
    const countPending = async () => {
      const stored = await this.#storedBodies(promised);
      lost = promised.filter(({ queueOffset, body }) => stored.get(queueOffset) !== body);
      // An offset that holds another message will never hold this one.
      return lost.some(({ queueOffset }) => stored.has(queueOffset)) ? 0 : lost.length;
    };
    try {
      await until(
        'every acknowledged message is readable',
        countPending,
        (count) => count === 0,
        this.#trial.within('switch'),
      );
    } catch (thrown) {
      if (!(thrown instanceof ConditionFailure) || lost.length === 0) throw thrown;
    }
    if (lost.length === 0) return [];
    const text = `the master lacks ${lost.length} of ${promised.length} acknowledged messages, the first acknowledged by ${lost[0]!.broker}`;
    return [{ check: 'no-acknowledged-loss', text, rows: lost }];
  }

  /** Does not wait for sends in flight: those to a lost master end only with their time-out. */
  [Symbol.dispose](): void {
    void this.#sending.stop();
  }

  async #send(): Promise<void> {
    const { cluster, operator, group, replicas } = this.#trial;
    this.#master = cluster.observer.lastListed(group) ?? this.#master;
    const master = replicas.find(({ name }) => name === this.#master);
    if (master === undefined) return;
    const sentMs = Date.now();
    const body = `write ${this.#count++} at ${sentMs}`;
    const target = { topic: changedTopic, brokerName: group, queueId };
    // A send without an acknowledgement promises nothing.
    const sent = await operator
      .send(cluster.addressOf(master), 'PG_ending', target, { body: Buffer.from(body) })
      .catch(() => null);
    if (sent?.outcome.kind === 'SEND_OK')
      this.#acknowledged.push({ body, broker: master.name, queueOffset: sent.outcome.queueOffset!, sentMs });
  }

  /** With the transient store pool a killed broker loses what it has acknowledged from memory. */
  #promised(): Write[] {
    const { cluster, replicas } = this.#trial;
    const has = (key: string) => replicas.map((server) => isOn(cluster.configOf(server)[key]));
    if (has('transientStorePoolEnable').includes(true) || new Set(has('allAckInSyncStateSet')).size > 1) return [];
    if (!this.#trial.isElected)
      return this.#acknowledged.filter(({ sentMs }) => sentMs > this.#trial.faults.all.at(-1)!.doneMs);
    const windows = unprotectedTimes(this.#trial);
    return this.#acknowledged.filter(({ sentMs }) =>
      windows.every(({ afterMs, untilMs }) => sentMs <= afterMs || sentMs > untilMs),
    );
  }

  async #storedBodies(writes: readonly Write[]): Promise<Map<number, string>> {
    const { operator } = this.#trial;
    const { address } = await this.#trial.listedMaster();
    const fromOffset = Math.min(...writes.map(({ queueOffset }) => queueOffset));
    const toOffset = await operator.maxOffset(address, changedTopic, queueId);
    const bodies = new Map<number, string>();
    for await (const messages of operator.readQueue(address, { topic: changedTopic, queueId, fromOffset, toOffset }))
      for (const { queueOffset, body } of messages) bodies.set(queueOffset, body.toString());
    return bodies;
  }
}
