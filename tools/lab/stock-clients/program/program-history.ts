// Compares what a program reported with what the brokers answered and what the master has.
import type { ProgramEvent } from '../protocol.ts';
import { messageIds } from './message-ids.ts';
import type { ProgramTap, StoredPlace } from './program-tap.ts';

/** The ids that a program has reported, each with the times at which the lab read its lines. */
export class ProgramHistory {
  readonly sent = new Set<string>();
  readonly failed = new Set<string>();
  /** Only the first acknowledgement counts. */
  readonly acknowledged = new Map<string, number>();
  readonly processed = new Map<string, number[]>();

  /** Throws if an id is acknowledged that was not sent. */
  add({ event, id }: ProgramEvent, atMs: number): void {
    if (event === 'sent' || event === 'failed') this[event].add(id);
    if (event === 'processed') (this.processed.get(id) ?? this.processed.set(id, []).get(id)!).push(atMs);
    if (event !== 'acknowledged' || this.acknowledged.has(id)) return;
    if (!this.sent.has(id))
      throw new Error('it printed "acknowledged" for an id without an earlier "sent". Print both.');
    this.acknowledged.set(id, atMs);
  }
}

export type ProgramEvents = Omit<ProgramHistory, 'add'>;

/** What became of each message that the program reported as acknowledged or failed. The lists hold ids. */
export interface Fates {
  readonly acknowledged: readonly string[];
  readonly failed: readonly string[];
  readonly lostByServer: readonly string[];
  readonly unconfirmed: readonly string[];
  readonly unreplicated: readonly string[];
  readonly unprocessed: readonly string[];
  readonly displaced: readonly string[];
  readonly duplicates: readonly string[];
  readonly storedTwice: readonly string[];
  readonly resent: readonly string[];
}

/** The lists have the meaning of the counts in `ProgramMessages`. Acknowledgements after `endMs` are ignored. */
export function fatesOf(
  history: ProgramEvents,
  { sends, deliveries }: Pick<ProgramTap, 'sends' | 'deliveries'>,
  log: readonly StoredPlace[],
  { faultMs, endMs }: { readonly faultMs: number; readonly endMs: number },
): Fates {
  const { byId } = messageIds(history.sent, sends);
  const [sendsOf, placesOf] = [byId(sends), byId(log)];
  const acknowledged = [...history.acknowledged].flatMap(([id, atMs]) => (atMs <= endMs ? [id] : []));
  const confirmations = (id: string) => sendsOf.get(id)?.filter(({ outcome }) => outcome === 'SEND_OK') ?? [];
  const missing = acknowledged.filter((id) => !placesOf.has(id));
  const unconfirmed = missing.filter((id) => confirmations(id).length === 0);
  const unprocessed = acknowledged.filter((id) => placesOf.has(id) && !history.processed.has(id));
  const duplicates = acknowledged.filter((id) => (history.processed.get(id)?.length ?? 0) > 1);
  const isResent = (id: string) => {
    const [first] = confirmations(id);
    const later = sendsOf.get(id)?.filter((send) => send !== first && send.sentMs < faultMs) ?? [];
    return first !== undefined && later.some(({ sentMs }) => sentMs >= first.answeredMs);
  };
  // A new master reuses the queue offsets of truncated messages. A consumer that has already read such an offset skips
  // the new message there.
  const [delivered, passed] = [byId(deliveries), new Set(deliveries.map(placeName))];
  const isDisplaced = (id: string) => !delivered.has(id) && placesOf.get(id)!.some((one) => passed.has(placeName(one)));
  return {
    acknowledged,
    failed: [...history.failed].filter((id) => !history.acknowledged.has(id)),
    lostByServer: missing.filter((id) => confirmations(id).length > 0),
    unconfirmed,
    unreplicated: unconfirmed.filter((id) => sendsOf.get(id)?.some(({ queueOffset }) => queueOffset !== null)),
    unprocessed,
    displaced: unprocessed.filter(isDisplaced),
    duplicates,
    storedTwice: duplicates.filter((id) => (placesOf.get(id)?.length ?? 0) > 1),
    resent: acknowledged.filter(isResent),
  };
}

function placeName({ queueId, queueOffset }: StoredPlace): string {
  return `${queueId}@${queueOffset}`;
}

/** The longest time without an event between two moments. */
export function longestGapMs(times: readonly number[], fromMs: number, untilMs: number): number {
  const all = [fromMs, ...times.filter((ms) => ms > fromMs && ms < untilMs).sort((a, b) => a - b), untilMs];
  return all.reduce((longest, ms, i) => Math.max(longest, ms - (all[i - 1] ?? ms)), 0);
}
