import { randomUUID } from 'node:crypto';

export const probeTag = 'switchlab-watch';

/** A message of the probe that a broker acknowledged with SEND_OK. */
export interface AcknowledgedSend {
  /** The message's sequence number among the probe's sends to its group. */
  readonly number: number;
  readonly queueId: number;
  readonly queueOffset: number;
  /** When the message was acknowledged, in milliseconds since the epoch. */
  readonly atMs: number;
}

/**
 * The number of sends that are kept, about six hours' worth. `watch` can run for weeks, so older sends are only
 * counted.
 */
export const maxKeptSends = 21_600;

/** Numbers the probe's messages to one group, and keeps those that were acknowledged. */
export class SendLedger {
  /**
   * The prefix of every message body, which distinguishes this ledger's messages from those of other probes and of
   * earlier runs.
   */
  readonly #prefix = `switchlab watch ${randomUUID()} `;
  readonly #kept = new Set<AcknowledgedSend>();
  #sends = 0;
  #acknowledged = 0;

  get sends(): number {
    return this.#sends;
  }

  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** The latest acknowledged sends, oldest first. */
  get kept(): AcknowledgedSend[] {
    return [...this.#kept];
  }

  nextMessage(): { readonly number: number; readonly body: Buffer } {
    const number = this.#sends++;
    return { number, body: Buffer.from(`${this.#prefix}${number}`) };
  }

  add(send: AcknowledgedSend): void {
    this.#acknowledged++;
    this.#kept.add(send);
    if (this.#kept.size > maxKeptSends) this.#kept.delete(this.#kept.values().next().value!);
  }

  /** Returns the number of a message from this ledger; null for any other message. */
  numberOf(body: Uint8Array): number | null {
    const text = Buffer.from(body).toString();
    return text.startsWith(this.#prefix) ? Number(text.slice(this.#prefix.length)) : null;
  }
}
