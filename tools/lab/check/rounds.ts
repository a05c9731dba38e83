import type { Evidence } from './checker.ts';
import type { Attempt, Delivery } from './ledger.ts';

/**
 * Splits a long run into rounds, so that checking after each fault does not walk everything since the start. A round has what
 * came since the last one and whatever belongs to the same messages, however old; and the attempts of the round before,
 * behind which those of this one must lie.
 */
export class Rounds {
  readonly #attempts = new Map<string, Attempt[]>();
  readonly #readable = new Map<string, Delivery[]>();
  #last: readonly Attempt[] = [];

  /**
   * @param attempts that ended since the last round
   * @param readable messages read since then; those of attempts that have not ended wait for their round
   */
  next(attempts: readonly Attempt[], readable: readonly Delivery[]): Evidence {
    for (const row of attempts) add(this.#attempts, row);
    for (const row of readable) add(this.#readable, row);
    const keys = new Set([...this.#last, ...attempts, ...readable].map(({ key }) => key));
    this.#last = attempts;
    const known = [...keys].filter((key) => this.#attempts.has(key));
    return {
      attempts: known.flatMap((key) => this.#attempts.get(key)!),
      readable: known.flatMap((key) => this.#readable.get(key) ?? []),
      deliveries: [],
      givesOutSafely: false,
      filtered: [],
      replicas: [],
      mayLose: [],
      progress: [],
      calm: [],
    };
  }
}

function add<R extends { readonly key: string }>(rows: Map<string, R[]>, row: R): void {
  const same = rows.get(row.key);
  if (same === undefined) rows.set(row.key, [row]);
  else same.push(row);
}
