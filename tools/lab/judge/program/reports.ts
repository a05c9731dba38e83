// Compares a program's JSON lines with its traffic.
import { countedDoubt, type Doubt } from './result.ts';
import { clientRecoveryMs, isOverdue } from '../deadlines.ts';
import type { Observed } from './evidence.ts';
import { messageIds } from './message-ids.ts';
import type { Receipt } from './receipts.ts';
import { hasFailed, type Message } from './storage.ts';

/**
 * How long a program may show no progress before it counts as finished. Stock clients commit their offsets every 5 s.
 */
export const quietMs = 8_000;

/** The messages of each id that the program has reported. Empty if there is a doubt. */
export interface Matched {
  readonly byId: ReadonlyMap<string, readonly Message[]>;
  /** The ids that it reported as acknowledged within the period. */
  readonly acknowledged: readonly string[];
  readonly doubts: readonly Doubt[];
}

export function matchReports(messages: readonly Message[], { events, period }: Observed): Matched {
  const reported = new Set([...events.sent, ...events.processed.keys()]);
  const unmatched = (...doubts: Doubt[]): Matched => ({ byId: new Map(), acknowledged: [], doubts });
  if (reported.size === 0) return events.isAnnounced ? unmatched({ kind: 'no-events' }) : unmatched();
  const { idOf, ambiguous } = messageIds(reported, messages, events.acknowledged);
  if (ambiguous !== undefined) return unmatched({ kind: 'ambiguous-ids', names: ambiguous });
  const byId = Map.groupBy(messages, (message) => idOf(message) ?? '');
  byId.delete('');
  if (byId.size === 0) return unmatched({ kind: 'unmatched-ids', names: [...reported].slice(0, 1) });
  return {
    byId,
    acknowledged: [...events.acknowledged].flatMap(([id, atMs]) => (atMs <= period.endMs ? [id] : [])),
    doubts: [],
  };
}

/** The lists hold ids, and have the meaning of the counts in `ProgramMessages`. */
export function sendingFaults(
  messages: readonly Message[],
  { byId, acknowledged }: Matched,
  { events, period }: Observed,
) {
  const sendsOf = (id: string) => byId.get(id)?.flatMap(({ sends }) => sends) ?? [];
  const gone = acknowledged.filter((id) => (byId.get(id) ?? []).every(hasFailed));
  // An id that no send carries was never sent, unless it belongs to a message in which the lab finds no id.
  const named = new Set([...byId.values()].flat());
  const hasUnnamed = messages.some((message) => message.isExpected && !message.isFed && !named.has(message));
  const isUnclear = (id: string) => !byId.has(id) && (hasUnnamed || events.processed.has(id));
  const unclear = gone.find(isUnclear);
  const unconfirmed = gone.filter((id) => !isUnclear(id));
  const isResent = (id: string) => {
    const early = sendsOf(id).filter(({ sentMs, dueMs }) => sentMs < period.faultMs && dueMs === undefined);
    const byContent = Map.groupBy(early, ({ topic, tags, bodyCrc }) => `${topic} ${tags} ${bodyCrc}`);
    return [...byContent.values()].some((equal) => {
      const first = equal.find(({ outcome, decisions }) => outcome === 'SEND_OK' && !decisions?.includes('rollback'));
      return first !== undefined && equal.some((send) => send !== first && send.sentMs >= first.answeredMs);
    });
  };
  const isPartlySent = (id: string) => {
    const due = byId.get(id)?.filter(({ isOneway, sentMs }) => !isOneway && sentMs < period.endMs) ?? [];
    const topics = [...new Set(due.map(({ topic }) => topic))];
    return topics.some((topic) => byId.get(id)!.every((message) => message.topic !== topic || hasFailed(message)));
  };
  const partlySent = acknowledged.filter((id) => isPartlySent(id) && !byId.get(id)!.every(hasFailed));
  return {
    unconfirmed,
    unreplicated: unconfirmed.filter((id) => sendsOf(id).some(({ queueOffset }) => queueOffset !== null)),
    resent: acknowledged.filter(isResent),
    doubts: [
      ...(unclear === undefined ? [] : [{ kind: 'unmatched-ids', names: [unclear] } satisfies Doubt]),
      ...countedDoubt('partly-sent', partlySent.length),
    ],
  };
}

export interface Processing {
  /** The ids of stored messages that were delivered, but not processed. */
  readonly dropped: readonly string[];
  readonly duplicates: readonly string[];
  /** The receipts whose processing the program reports. */
  readonly covered: ReadonlySet<Receipt>;
  /** The part of `covered` for which the reports say more than the commits do. */
  readonly explained: ReadonlySet<Receipt>;
  readonly doubts: readonly Doubt[];
}

export function processingOf(
  receipts: readonly Receipt[],
  { byId }: Matched,
  { events, period }: Observed,
): Processing {
  const idOf = new Map([...byId].flatMap(([id, messages]) => messages.map((message) => [message, id] as const)));
  // The lab's own messages have a known id only once they are processed.
  const nameOf = ({ message }: Receipt) => idOf.get(message) ?? (message.isFed ? message.key : '');
  const timesOf = (id: string) => events.processed.get(id)?.length ?? 0;
  // An event does not name its listener, and only some may report. An id counts if another one with the same listeners
  // was reported.
  const listenersOf = (idReceipts: readonly Receipt[]) =>
    [...new Set(idReceipts.map(({ subscription: { group, topic } }) => `${group} ${topic}`))].join();
  const named = [...Map.groupBy(receipts, nameOf)].filter(([id]) => id !== '');
  const reporting = new Set(named.filter(([id]) => timesOf(id) > 0).map(([, idReceipts]) => listenersOf(idReceipts)));
  const isSilent = events.isAnnounced && events.processed.size === 0 && byId.size > 0;
  const groups = named.filter(([, idReceipts]) => isSilent || reporting.has(listenersOf(idReceipts)));
  const isPartial = (idReceipts: readonly Receipt[], id: string) =>
    timesOf(id) > 0 && timesOf(id) < expectedTimes(idReceipts.filter(({ deliveries }) => deliveries.length > 0));
  const idsWhere = (holds: (idReceipts: Receipt[], id: string) => boolean) =>
    groups.filter(([id, idReceipts]) => holds(idReceipts, id)).map(([id]) => id);
  const unprocessed = (holds: (receipt: Receipt) => boolean) =>
    idsWhere(
      (idReceipts, id) =>
        timesOf(id) === 0 &&
        idReceipts.every((receipt) => holds(receipt) || receipt.state === 'notStored') &&
        idReceipts.some(({ message }) => message.storage === 'stored'),
    );
  // A program can commit first and work in the background. It has dropped a message only when it has finished the
  // others.
  const workedMs = groups.reduce(
    (latest, [id]) => Math.max(latest, events.processed.get(id)?.[0] ?? latest),
    -Infinity,
  );
  const isInHand = ({ state }: Receipt) => ['committed', 'uncommitted', 'stuck', 'received'].includes(state);
  const isGivenUp = ({ state, deliveries, dueMs }: Receipt) => {
    if (state === 'committed') return workedMs <= period.readMs - quietMs;
    // A POP consumer may leave a message for its next delivery.
    if (dueMs !== undefined && deliveries.length === 1) return false;
    return isOverdue(Math.max(workedMs, deliveries[0]!.atMs), period, clientRecoveryMs);
  };
  const open = new Set(unprocessed(isInHand));
  const dropped = unprocessed((receipt) => isInHand(receipt) && isGivenUp(receipt));
  const covered = groups.flatMap(([id, idReceipts]) => (isPartial(idReceipts, id) ? [] : idReceipts));
  const late = receipts.filter((receipt) => receipt.state === 'late' && timesOf(nameOf(receipt)) === 0);
  return {
    dropped,
    duplicates: idsWhere((idReceipts, id) => timesOf(id) > expectedTimes(idReceipts)),
    covered: new Set(covered),
    explained: new Set(covered.filter((receipt) => timesOf(nameOf(receipt)) > 0 || open.has(nameOf(receipt)))),
    doubts: [...countedDoubt('unfinished', open.size - dropped.length), ...countedDoubt('late', late.length)],
  };
}

/** An id can be in several different messages, each of which can have several receivers. */
function expectedTimes(receipts: readonly Receipt[]): number {
  const distinct = new Map(
    receipts.map(({ subscription: { group, receivers }, message: { topic, tags, bodyCrc, isFed, key } }) => [
      `${group} ${topic} ${tags} ${isFed ? key : bodyCrc}`,
      receivers,
    ]),
  );
  return [...distinct.values()].reduce((sum, receivers) => sum + receivers, 0);
}
