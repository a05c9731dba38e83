import type { Attempt, Delivery, OutcomeKind } from './ledger.ts';

/** What a ledger comes to so far, kept while its rows come in: a frequent poller must not walk all of them. */
export class Tally {
  readonly #outcomes = new Map<string, number>();
  readonly #delivered = new Set<string>();
  readonly #undelivered = new Set<string>();
  #firstAcknowledgedMs = Infinity;

  attempted({ key, brokerName, outcome, answeredMs }: Attempt): void {
    for (const name of [outcome, `${outcome} ${brokerName}`]) this.#outcomes.set(name, this.#of(name) + 1);
    if (outcome !== 'SEND_OK') return;
    this.#firstAcknowledgedMs = Math.min(this.#firstAcknowledgedMs, answeredMs);
    // A consumer may have a message before its producer has the answer.
    if (!this.#delivered.has(key)) this.#undelivered.add(key);
  }

  delivered({ key }: Delivery): void {
    this.#delivered.add(key);
    this.#undelivered.delete(key);
  }

  /** Attempts that ended so; @param brokerName of one broker group alone */
  count(outcome: OutcomeKind, brokerName?: string): number {
    return this.#of(brokerName === undefined ? outcome : `${outcome} ${brokerName}`);
  }

  /** When the first message was acknowledged; Infinity before. */
  get firstAcknowledgedMs(): number {
    return this.#firstAcknowledgedMs;
  }

  /** Keys that were acknowledged, and that no consumer got yet. */
  get undelivered(): ReadonlySet<string> {
    return this.#undelivered;
  }

  /** Keys that a consumer got. */
  get deliveredKeys(): ReadonlySet<string> {
    return this.#delivered;
  }

  #of(name: string): number {
    return this.#outcomes.get(name) ?? 0;
  }
}
