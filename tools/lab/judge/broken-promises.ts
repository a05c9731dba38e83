// Counts promises that were broken when they were made, even if no message was lost afterwards. The lab sees the
// SyncStateSet only by polling, so these are counts for a comparison of builds, and no violations.
import { isOn, type Settings } from '../../base/input/settings-file.ts';
import type { Timed } from './history/events.ts';
import { recordsOf, wasInSync } from './history/master-terms.ts';
import { copiesRequired } from './quorum.ts';

/** A message that some logs lacked just after it was acknowledged or delivered. */
export interface MissingCopies {
  readonly when: 'acknowledged' | 'delivered';
  readonly atMs: number;
  readonly lacking: readonly string[];
}

interface Group {
  readonly name: string;
  readonly history: readonly Timed[];
  readonly size: number;
  readonly settings: Settings;
}

/** A change of the SyncStateSet is in the timeline within this time. */
const pollMs = 500;

export function brokenPromises(
  missing: readonly MissingCopies[],
  { name, history, size, settings }: Group,
): Record<string, number> {
  const records = recordsOf(history, name);
  const isOfMember = ({ atMs, lacking }: MissingCopies) =>
    lacking.some((replica) => wasInSync(records, replica, atMs - pollMs, atMs + pollMs));
  const { acknowledged = [], delivered = [] } = Object.groupBy(missing, ({ when }) => when);
  return {
    'acknowledgements that an electable replica lacked': isOn(settings.allAckInSyncStateSet)
      ? acknowledged.filter(isOfMember).length
      : 0,
    'acknowledgements with too few copies': acknowledged.filter(
      ({ lacking }) => size - lacking.length < copiesRequired(settings, size),
    ).length,
    'deliveries beyond the confirm offset': delivered.filter(isOfMember).length,
  };
}
