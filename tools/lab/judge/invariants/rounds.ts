import type { SendAttempt, Delivery, Violation } from '../history/ledger.ts';
import { judgeMessages } from '../messages/messages.ts';
import { withoutRepeatedReads } from './messages.ts';

export interface EvidenceRound {
  readonly sends: readonly SendAttempt[];
  readonly stored: readonly Delivery[];
}

/**
 * Splits a long run into rounds, so that the check after each fault need not scan the whole history. A round contains
 * the new rows, all older rows of the same messages, and the previous round's attempts, which the order check needs.
 */
export class EvidenceRounds {
  readonly #attempts = new Map<string, SendAttempt[]>();
  readonly #readable = new Map<string, Delivery[]>();
  #last: readonly SendAttempt[] = [];

  /**
   * Adds the new rows and returns the next round.
   * @param attempts the attempts that completed since the last round
   * @param readable the messages read since the last round. A message whose send is still in flight is checked in the
   * round in which that send completes.
   */
  next(attempts: readonly SendAttempt[], readable: readonly Delivery[]): EvidenceRound {
    for (const row of attempts) add(this.#attempts, row);
    for (const row of readable) add(this.#readable, row);
    const keys = new Set([...this.#last, ...attempts, ...readable].map(({ key }) => key));
    this.#last = attempts;
    const known = [...keys].filter((key) => this.#attempts.has(key));
    const stored = withoutRepeatedReads(known.flatMap((key) => this.#readable.get(key) ?? []));
    return {
      sends: known.flatMap((key) => this.#attempts.get(key)!),
      stored: stored.sort((a, b) => a.queueOffset - b.queueOffset),
    };
  }
}

function add<R extends { readonly key: string }>(rows: Map<string, R[]>, row: R): void {
  const same = rows.get(row.key);
  if (same === undefined) rows.set(row.key, [row]);
  else same.push(row);
}

export function checkRound(round: EvidenceRound): readonly Violation[] {
  return judgeMessages({ ...round, wait: 'full' }).violations;
}
