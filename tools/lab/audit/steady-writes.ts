import { mayBeLost, storedBy } from '../check/checker.ts';
import type { SendAttempt, Violation } from '../check/ledger.ts';
import { isCurrentMaster } from '../assertions/messages/certain-loss.ts';
import { allowedLossWindows, lossWindowsUnderAnyTiming } from '../assertions/messages/loss-windows.ts';
import { brokerNames } from '../assertions/messages/message-evidence.ts';
import { withOrigins } from '../assertions/messages/loss-context.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { type BackgroundLoop, atFixedRate } from '../traffic/loops.ts';
import type { Trial } from '../trial/trial.ts';
import { changedTopic } from './changes/changed-entries.ts';

/** No other check sends to this queue. */
const queueId = 2;
const perSecond = 20;

/** The losses that endings have found. A later wait of the ending may fail before it returns them. */
export class EndingLosses {
  readonly violations: Violation[] = [];
}

/**
 * Traffic during an ending, when the producers of the scenario have stopped. It goes to the master that was listed last, so that a
 * master that is cut off or has just restarted gets sends, too.
 */
export class SteadyWrites implements Disposable {
  isPaused = false;
  readonly #trial: Trial;
  /** The key of a message is also its body. */
  readonly #acknowledged: SendAttempt[] = [];
  readonly #sending: BackgroundLoop;
  #count = 0;
  #master: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#sending = atFixedRate(perSecond, async () => {
      if (!this.isPaused) await this.#send();
    });
  }

  /** Stops sending. Returns a violation for acknowledged messages that the settings protect and the master does not have. */
  async lost(): Promise<Violation[]> {
    this[Symbol.dispose]();
    const trial = this.#trial;
    const brokerAt = brokerNames(trial);
    const mayLose = allowedLossWindows(trial);
    const promised = this.#acknowledged.filter((attempt) => !mayBeLost(attempt, { mayLose, brokerAt }));
    if (promised.length === 0) return [];
    const seen: { lost: SendAttempt[]; gone: SendAttempt[] } = { lost: [], gone: [] };
    const countPending = async () => {
      const { name, address } = await trial.listedMaster();
      const stored = await this.#storedBodies(address, promised);
      seen.lost = promised.filter(({ queueOffset, key }) => stored.get(queueOffset!) !== key);
      if (seen.lost.length === 0) return 0;
      // The queue has passed these offsets, so waiting is pointless. Later writes make it pass those of a truncated tail.
      const lastOffset = Math.max(...stored.keys());
      const passed = seen.lost.filter(({ queueOffset }) => queueOffset! <= lastOffset);
      seen.gone = passed.length > 0 && (await isCurrentMaster(trial, name)) ? passed : [];
      if (passed.length === 0) await this.#send();
      return seen.gone.length > 0 ? 0 : seen.lost.length;
    };
    try {
      await until(
        'every acknowledged message is readable',
        countPending,
        (count) => count === 0,
        trial.within('switch'),
      );
    } catch (thrown) {
      if (!(thrown instanceof ConditionFailure) || seen.lost.length === 0) throw thrown;
    }
    const { lost, gone } = seen;
    if (lost.length === 0) return [];
    const anyTiming = { mayLose: lossWindowsUnderAnyTiming(trial), brokerAt };
    const violation: Violation = {
      check: 'no-acknowledged-loss',
      text: `the master lacks ${lost.length} of ${promised.length} acknowledged messages, the first acknowledged by ${storedBy(lost[0]!, anyTiming)}`,
      rows: lost,
      count: lost.length,
      keys: lost.map(({ key }) => key),
      ...(gone.every((attempt) => mayBeLost(attempt, anyTiming)) ? { dependsOnTiming: true } : {}),
    };
    const found = withOrigins([violation], { attempts: lost, brokerAt }, trial.cluster.observer.history);
    trial.with(EndingLosses).violations.push(...found);
    return found;
  }

  /** Does not wait for sends in flight, because sends to a dead master finish only when they time out. */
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
    if (sent?.outcome.kind !== 'SEND_OK') return;
    const { kind: outcome, code, remark, queueOffset, offsetMsgId } = sent.outcome;
    const answer = { answeredMs: Date.now(), outcome, code, remark, queueOffset, offsetMsgId };
    this.#acknowledged.push({ producer: 'ending', key: body, attemptNo: 1, ...target, sentMs, ...answer });
  }

  async #storedBodies(address: string, writes: readonly SendAttempt[]): Promise<Map<number, string>> {
    const { operator } = this.#trial;
    const fromOffset = Math.min(...writes.map(({ queueOffset }) => queueOffset!));
    const toOffset = await operator.maxOffset(address, changedTopic, queueId);
    const bodies = new Map<number, string>();
    for await (const messages of operator.readQueue(address, { topic: changedTopic, queueId, fromOffset, toOffset }))
      for (const { queueOffset, body } of messages) bodies.set(queueOffset, body.toString());
    return bodies;
  }
}
