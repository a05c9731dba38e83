import type { CheckResult } from '../../judge/invariants/checker.ts';
import type { LoadCounts } from './load.ts';
import type { ProductionCheck } from './production-load.ts';

export interface MessageCheck extends CheckResult {
  /** Readable messages that the consumer did not get. */
  readonly skipped: number;
  /** The number of redeliveries of a message from the same offset. */
  readonly repeated: number;
  readonly figures: MessageCounts;
  /** The number of acknowledged delayed messages, or why none were sent. */
  readonly delayed?: number | string;
  /** The number of retries that brokers accepted. Absent without delayed messages. */
  readonly retries?: number;
  /** Its violations are among those of this check. */
  readonly production?: ProductionCheck;
  readonly text: string;
}

export function lostCount(check: MessageCheck | null): number {
  return (check?.lost.length ?? 0) + (check?.production?.lost ?? 0);
}

export interface MessageCounts extends LoadCounts {
  readonly unknownStored: number;
  /** The number of messages that the masters return. */
  readonly readable: number;
}
