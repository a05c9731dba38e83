import { newestMaster, standingOf } from '../assertions/messages/master-read.ts';
import type { SendAttempt, Violation } from '../judge/history/ledger.ts';
import { groupEvidence } from '../assertions/messages/message-evidence.ts';
import { noteAcknowledged, checkPresence } from '../run/history-file.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { type BackgroundLoop, atFixedRate } from '../traffic/loops.ts';
import type { Trial } from '../trial/trial.ts';
import { judgePresence, keysOf, type PresenceInput } from '../judge/presence.ts';
import { changedTopic } from './changes/changed-entries.ts';
import { EndingMessages } from './ending-messages.ts';

/** No other check sends to this queue. */
const queueId = 2;
const perSecond = 20;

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
  #hasStopped = false;
  #master: string | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    trial.with(EndingMessages).unchecked.set(this, () => this.lost());
    this.#sending = atFixedRate(perSecond, async () => {
      if (!this.isPaused) await this.#send();
    });
  }

  /** Stops sending. Returns a violation for acknowledged messages that the settings protect and the master does not have. */
  async lost(): Promise<readonly Violation[]> {
    this[Symbol.dispose]();
    const [trial, sent] = [this.#trial, this.#acknowledged];
    trial.with(EndingMessages).unchecked.delete(this);
    if (sent.length === 0) return [];
    const seen: { last: PresenceInput | null } = { last: null };
    const isDecided = async () => {
      const { name, address } = await newestMaster(trial);
      const stored = await this.#storedBodies(address, sent);
      const found = keysOf(sent.filter(({ queueOffset, key }) => stored.get(queueOffset!) === key));
      const standing = await standingOf(trial, name);
      if (standing === 'replaced') return false;
      // Waiting is pointless once the queue has passed an offset. Later writes make it pass those of a truncated tail.
      const lastOffset = standing === 'confirmed' ? Math.max(...stored.keys()) : -1;
      const late = keysOf(sent.filter(({ queueOffset }) => queueOffset! > lastOffset));
      seen.last = { kind: 'message', sent, found, late, group: groupEvidence(trial) };
      const missing = judgePresence(seen.last).violations.flatMap(({ keys = [] }) => keys);
      if (missing.length === 0 || missing.some((key) => !late.has(key))) return true;
      await this.#send();
      return false;
    };
    try {
      await until('every acknowledged message is readable', isDecided, Boolean, trial.within('switch'));
    } catch (thrown) {
      if (!(thrown instanceof ConditionFailure || thrown instanceof Inconclusive) || seen.last === null) throw thrown;
    }
    const violations = checkPresence(trial.options.evidenceFolder, seen.last!);
    trial.with(EndingMessages).losses.push(...violations);
    return violations;
  }

  /** Does not wait for sends in flight, because sends to a dead master finish only when they time out. */
  [Symbol.dispose](): void {
    this.#hasStopped = true;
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
    if (sent?.outcome.kind !== 'SEND_OK' || this.#hasStopped) return;
    noteAcknowledged(this.#trial.options.evidenceFolder, body);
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
