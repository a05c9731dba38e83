// Counts acknowledgements and deliveries that were made before enough replicas had the message, even if no message was
// lost afterwards. The lab sees the SyncStateSet only by polling, so these counts are used only to compare builds, and
// are not violations.
import { isSettingTrue, type Settings } from '../../base/input/settings-file.ts';
import type { TimedEvent } from './history/events.ts';
import { controllerRecordsOfGroup, wasInSync } from './history/master-terms.ts';
import { copiesRequired } from './quorum.ts';

/** A message that was missing from some replicas' logs just after it was acknowledged or delivered. */
export interface MissingCopies {
  readonly when: 'acknowledged' | 'delivered';
  readonly atMs: number;
  readonly lacking: readonly string[];
}

interface Group {
  readonly name: string;
  readonly history: readonly TimedEvent[];
  readonly size: number;
  readonly settings: Settings;
}

/** The longest time until a change of the SyncStateSet appears in the timeline. */
const pollMs = 500;

export function countReplicationShortfalls(
  missing: readonly MissingCopies[],
  { name, history, size, settings }: Group,
): Record<string, number> {
  const records = controllerRecordsOfGroup(history, name);
  const isOfMember = ({ atMs, lacking }: MissingCopies) =>
    lacking.some((replica) => wasInSync(records, replica, atMs - pollMs, atMs + pollMs));
  const { acknowledged = [], delivered = [] } = Object.groupBy(missing, ({ when }) => when);
  return {
    'acknowledgements that an electable replica lacked': isSettingTrue(settings.allAckInSyncStateSet)
      ? acknowledged.filter(isOfMember).length
      : 0,
    'acknowledgements with too few copies': acknowledged.filter(
      ({ lacking }) => size - lacking.length < copiesRequired(settings, size),
    ).length,
    'deliveries beyond the confirm offset': delivered.filter(isOfMember).length,
  };
}
