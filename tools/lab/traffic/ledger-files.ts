import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SendAttempt, Delivery, ConsumerProgress } from '../judge/history/ledger.ts';
import { LedgerTally } from '../judge/invariants/tally.ts';
import { JsonLinesWriter } from './line-file.ts';

/**
 * The record of a running scenario's sends, deliveries and consumer offsets. The rows are kept in memory for the
 * checkers, and written as JSON lines to the evidence folder.
 */
export interface Ledger extends AsyncDisposable {
  readonly attempts: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  /** The consumer offsets that brokers stored or returned, in order. */
  readonly progress: readonly ConsumerProgress[];
  readonly tally: LedgerTally;
  attempted(row: SendAttempt): void;
  delivered(row: Delivery): void;
  progressed(row: ConsumerProgress): void;
  /** Throws `Inconclusive` if a row could not be written, because incomplete evidence proves nothing. */
  assertWritten(): void;
  close(): Promise<void>;
}

/**
 * Creates an empty ledger.
 * @param folder the scenario's evidence folder, which receives `attempts.jsonl`, `deliveries.jsonl` and
 * `progress.jsonl`
 */
export function createLedger(folder: string): Ledger {
  mkdirSync(folder, { recursive: true });
  const attempts: SendAttempt[] = [];
  const deliveries: Delivery[] = [];
  const progress: ConsumerProgress[] = [];
  const tally = new LedgerTally();
  const attemptLines = new JsonLinesWriter(join(folder, 'attempts.jsonl'));
  const deliveryLines = new JsonLinesWriter(join(folder, 'deliveries.jsonl'));
  const progressLines = new JsonLinesWriter(join(folder, 'progress.jsonl'));
  const files = [attemptLines, deliveryLines, progressLines];

  async function close(): Promise<void> {
    const closed = await Promise.allSettled(files.map((file) => file.close()));
    for (const file of closed) if (file.status === 'rejected') throw file.reason;
  }

  return {
    attempts,
    deliveries,
    progress,
    tally,
    attempted(row) {
      attempts.push(row);
      tally.attempted(row);
      attemptLines.append(row);
    },
    delivered(row) {
      deliveries.push(row);
      tally.delivered(row);
      deliveryLines.append(row);
    },
    progressed(row) {
      progress.push(row);
      progressLines.append(row);
    },
    assertWritten: () => files.forEach((file) => file.assertWritten()),
    close,
    [Symbol.asyncDispose]: close,
  };
}
