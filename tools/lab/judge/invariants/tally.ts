import type { SendAttempt, Delivery, OutcomeKind } from '../history/ledger.ts';

/** Running totals of a ledger, updated as rows arrive, so that frequent polls need not scan all rows. */
export class LedgerTally {
  readonly #outcomes = new Map<string, number>();
  readonly #delivered = new Set<string>();
  readonly #undelivered = new Set<string>();
  #firstAcknowledgedMs = Infinity;

  attempted({ key, brokerName, outcome, answeredMs }: SendAttempt): void {
    for (const name of [outcome, `${outcome} ${brokerName}`]) this.#outcomes.set(name, this.#of(name) + 1);
    if (outcome !== 'SEND_OK') return;
    this.#firstAcknowledgedMs = Math.min(this.#firstAcknowledgedMs, answeredMs);
    // A consumer may receive a message before its producer receives the acknowledgement.
    if (!this.#delivered.has(key)) this.#undelivered.add(key);
  }

  delivered({ key }: Delivery): void {
    this.#delivered.add(key);
    this.#undelivered.delete(key);
  }

  count(outcome: OutcomeKind, brokerName?: string): number {
    return this.#of(brokerName === undefined ? outcome : `${outcome} ${brokerName}`);
  }

  get firstAcknowledgedMs(): number {
    return this.#firstAcknowledgedMs;
  }

  /** Keys that were acknowledged but not yet delivered. */
  get undelivered(): ReadonlySet<string> {
    return this.#undelivered;
  }

  get deliveredKeys(): ReadonlySet<string> {
    return this.#delivered;
  }

  #of(name: string): number {
    return this.#outcomes.get(name) ?? 0;
  }
}
