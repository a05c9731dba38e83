import type { MessageCheckResult } from '../../judge/invariants/checker.ts';
import type { LoadCounts } from './load.ts';
import type { ProductionLoadCheck } from './production-load.ts';

export interface MessageCheck extends MessageCheckResult {
  /** The number of readable messages that the consumer did not receive. */
  readonly skipped: number;
  /** The number of redeliveries of a message from the same offset. */
  readonly repeated: number;
  readonly figures: MessageCounts;
  /** The number of acknowledged delayed messages, or why none were sent. */
  readonly delayed?: number | string;
  /** The number of retries that brokers accepted. Absent without delayed messages. */
  readonly retries?: number;
  /** The result for the production workload. This check's violations include those of that result. */
  readonly production?: ProductionLoadCheck;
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
