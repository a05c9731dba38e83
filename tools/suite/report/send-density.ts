import type { SendAttempt } from '../../lab/check/ledger.ts';
import type { Span } from './lanes.ts';

/** The categories of send outcomes that a timeline shows. */
export const sendEnds = ['acknowledged', 'warned', 'refused', 'unknown'] as const;
export type SendEnd = (typeof sendEnds)[number];

/** A histogram of sends by response time, with columns of equal duration. */
export interface SendDensity {
  readonly columns: Readonly<Record<SendEnd, readonly number[]>>;
  readonly totals: Readonly<Record<SendEnd, number>>;
}

const endOf: Readonly<Record<SendAttempt['outcome'], SendEnd>> = {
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
  { fromMs, toMs }: Span,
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
