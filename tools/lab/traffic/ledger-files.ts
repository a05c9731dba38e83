import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SendAttempt, Delivery, ConsumerProgress } from '../judge/history/ledger.ts';
import { Tally } from '../judge/invariants/tally.ts';
import { LineFile } from './line-file.ts';

/**
 * The ledger of one scenario while it runs: rows in memory for the checkers, and as JSON lines in the evidence folder.
 */
export interface Ledger extends AsyncDisposable {
  readonly attempts: readonly SendAttempt[];
  readonly deliveries: readonly Delivery[];
  /** The consumer offsets that brokers stored or returned, in order. */
  readonly progress: readonly ConsumerProgress[];
  readonly tally: Tally;
  attempted(row: SendAttempt): void;
  delivered(row: Delivery): void;
  progressed(row: ConsumerProgress): void;
  /** Throws `Inconclusive` if a row could not be written, because incomplete evidence proves nothing. */
  assertWritten(): void;
  close(): Promise<void>;
}

/**
 * @param folder the scenario's evidence folder, which receives `attempts.jsonl`, `deliveries.jsonl` and
 * `progress.jsonl`
 */
export function createLedger(folder: string): Ledger {
  mkdirSync(folder, { recursive: true });
  const attempts: SendAttempt[] = [];
  const deliveries: Delivery[] = [];
  const progress: ConsumerProgress[] = [];
  const tally = new Tally();
  const attemptLines = new LineFile(join(folder, 'attempts.jsonl'));
  const deliveryLines = new LineFile(join(folder, 'deliveries.jsonl'));
  const progressLines = new LineFile(join(folder, 'progress.jsonl'));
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
