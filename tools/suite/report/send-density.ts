import type { SendAttempt } from '../../lab/judge/history/ledger.ts';
import type { TimeSpan } from './lanes.ts';
import type { LostMessages } from './story/lost-messages.ts';

export const sendCategories = ['acknowledged', 'lost', 'allowed', 'warned', 'refused', 'unknown'] as const;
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
  losses: LostMessages = new Map(),
): SendDensity {
  const empty = () => Array.from<number>({ length: columnCount }).fill(0);
  const columns = {
    acknowledged: empty(),
    lost: empty(),
    allowed: empty(),
    warned: empty(),
    refused: empty(),
    unknown: empty(),
  };
  const totals = { acknowledged: 0, lost: 0, allowed: 0, warned: 0, refused: 0, unknown: 0 };
  for (const { key, outcome, answeredMs } of attempts) {
    const loss = outcome === 'SEND_OK' ? losses.get(key) : undefined;
    // A lost message also counts as acknowledged.
    const ends = loss === undefined ? [endOf[outcome]] : [endOf[outcome], loss];
    const column = Math.floor(((answeredMs - fromMs) / (toMs - fromMs)) * columnCount);
    for (const end of ends) {
      totals[end]++;
      // Responses during the cleanup count in the totals, but fall outside the axis.
      if (column >= 0 && column < columnCount) columns[end][column]!++;
    }
  }
  return { columns, totals };
}
