import { contentsKept } from '../history/contents.ts';
import { type Alteration, groupBy, type OutcomeKind, type Violation, violationsOf } from '../history/ledger.ts';

/** An event in the life of a message that one consumer group consumes by POP. */
export interface PopStep extends Alteration {
  /**
   * `given`: delivered to a consumer. `hidden`: its invisible time was changed. `acknowledged`: the broker confirmed
   * the consumer's ack. `repeated`: the change of invisible time was sent a second time.
   */
  readonly what: 'sent' | 'given' | 'hidden' | 'acknowledged' | 'repeated';
  readonly key: string;
  /** Unix time in ms: the broker's time for `given` and `hidden`, otherwise the arrival of the response. */
  readonly atMs: number;
  /** The end of the invisible time, according to the consumer's receipt handle. Absent for `sent`. */
  readonly untilMs?: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Only for `sent`. */
  readonly outcome?: OutcomeKind;
}

/**
 * Checks that no message is redelivered while invisible or after a timely ack.
 * @param steps in the order in which the client saw them
 */
export function checkPop(steps: readonly PopStep[]): Violation[] {
  const early: object[] = [];
  const again: object[] = [];
  for (const [key, rows] of groupBy(steps, (step) => step.key)) {
    // The latest value applies, because a change can also shorten the invisible time.
    let invisibleUntilMs = 0;
    let isDone = false;
    let isRepeated = false;
    for (const { what, atMs, untilMs = 0 } of rows) {
      isRepeated ||= what === 'repeated';
      if (what === 'repeated') continue;
      if (what === 'given' && isDone) again.push({ key, atMs });
      else if (what === 'given' && atMs < invisibleUntilMs) early.push({ key, atMs, invisibleUntilMs });
      // Each change of invisible time has its own handle, and the message is redelivered once per handle.
      if (what === 'given' && isRepeated) break;
      // An ack after the invisible time does not count: the message may already have been redelivered.
      if (what === 'acknowledged') isDone ||= atMs <= untilMs;
      else if (what !== 'sent') invisibleUntilMs = untilMs;
    }
  }
  return [
    ...violationsOf('pop-invisible', early, 'messages were redelivered while they were invisible'),
    ...violationsOf('pop-acknowledged', again, 'messages were redelivered after they had been acknowledged'),
    ...contentsKept(steps, steps, 'messages of a POP consumer'),
  ];
}
