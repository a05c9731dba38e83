import type { SendAttempt } from '../../lab/judge/history/ledger.ts';
import type { TimeSpan } from './lanes.ts';

export const sendCategories = ['acknowledged', 'warned', 'refused', 'unknown'] as const;
export type SendCategory = (typeof sendCategories)[number];

/** A histogram of sends by response time, with columns of equal duration. */
export interface SendDensity {
  readonly columns: Readonly<Record<SendCategory, readonly number[]>>;
  readonly totals: Readonly<Record<SendCategory, number>>;
}

const endOf: Readonly<Record<SendAttempt['outcome'], SendCategory>> = {
  SEND_OK: 'acknowledged',
  // Stored, but not as durably as requested.
  FLUSH_DISK_TIMEOUT: 'warned',
  FLUSH_SLAVE_TIMEOUT: 'warned',
  SLAVE_NOT_AVAILABLE: 'warned',
  refused: 'refused',
  unknown: 'unknown',
};

export function sendDensity(
  attempts: readonly SendAttempt[],
  { fromMs, toMs }: TimeSpan,
  columnCount: number,
): SendDensity {
  const empty = () => Array.from<number>({ length: columnCount }).fill(0);
  const columns = { acknowledged: empty(), warned: empty(), refused: empty(), unknown: empty() };
  const totals = { acknowledged: 0, warned: 0, refused: 0, unknown: 0 };
  for (const { outcome, answeredMs } of attempts) {
    const end = endOf[outcome];
    totals[end]++;
    const column = Math.floor(((answeredMs - fromMs) / (toMs - fromMs)) * columnCount);
    // Responses during the cleanup count in the totals, but fall outside the axis.
    if (column >= 0 && column < columnCount) columns[end][column]!++;
  }
  return { columns, totals };
}
