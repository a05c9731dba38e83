import { contentsKept } from './contents.ts';
import { type Alteration, groupBy, type OutcomeKind, type Violation, violationsOf } from './ledger.ts';

/** A step of a message that one consumer group takes by POP. */
export interface PopStep extends Alteration {
  /**
   * `sent` by a producer; `given` to a consumer; `hidden` for another time, by a change of invisibility; `acknowledged`, as the broker
   * answered; `repeated`: the change of invisibility was sent a second time.
   */
  readonly what: 'sent' | 'given' | 'hidden' | 'acknowledged' | 'repeated';
  readonly key: string;
  /** Of `given` and `hidden`: time of the broker; of the others, when the answer came. ms since the epoch. */
  readonly atMs: number;
  /** Of all but `sent`: until when it is invisible to the group, by the handle that the consumer has or had. */
  readonly untilMs?: number;
  /** The broker that answered. */
  readonly address?: string | null;
  /** Of `sent`. */
  readonly outcome?: OutcomeKind;
}

/**
 * A group gets every acknowledged message, none of them again while it is invisible, and none that it has acknowledged in time.
 * @param steps in the order in which the client saw them
 */
export function popKept(steps: readonly PopStep[]): Violation[] {
  const lost: object[] = [];
  const early: object[] = [];
  const again: object[] = [];
  for (const [key, rows] of groupBy(steps, (step) => step.key)) {
    if (rows.some(({ outcome }) => outcome === 'SEND_OK') && !rows.some(({ what }) => what === 'given'))
      lost.push({ key });
    // The last word counts: a change may make the time shorter, too.
    let invisibleUntilMs = 0;
    let isDone = false;
    let isRepeated = false;
    for (const { what, atMs, untilMs = 0 } of rows) {
      isRepeated ||= what === 'repeated';
      if (what === 'repeated') continue;
      if (what === 'given' && isDone) again.push({ key, atMs });
      else if (what === 'given' && atMs < invisibleUntilMs) early.push({ key, atMs, invisibleUntilMs });
      // Each change of invisibility has its own handle, and the message comes again once for each.
      if (what === 'given' && isRepeated) break;
      // Later it may have come again already.
      if (what === 'acknowledged') isDone ||= atMs <= untilMs;
      else if (what !== 'sent') invisibleUntilMs = untilMs;
    }
  }
  return [
    ...violationsOf('pop-delivered', lost, 'messages were never delivered to a consumer'),
    ...violationsOf('pop-invisible', early, 'messages were redelivered while they were invisible'),
    ...violationsOf('pop-acknowledged', again, 'messages were redelivered after they had been acknowledged'),
    ...contentsKept(steps, steps, 'messages of a POP consumer'),
  ];
}

/** Acknowledged sends that the group has not acknowledged yet. */
export function unconsumed(steps: readonly PopStep[]): string[] {
  const done = new Set(steps.filter(({ what }) => what === 'acknowledged').map(({ key }) => key));
  return steps.filter(({ key, outcome }) => outcome === 'SEND_OK' && !done.has(key)).map(({ key }) => key);
}
