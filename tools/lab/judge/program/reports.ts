// Compares a program's JSON lines with its traffic.
import { countedDoubt, type Doubt } from './result.ts';
import { clientRecoveryMs, isOverdue } from '../deadlines.ts';
import type { ProgramObservations } from './evidence.ts';
import { inferMessageIds } from './message-ids.ts';
import type { GroupReceipt } from './receipts.ts';
import { hasFailed, type ProgramMessage } from './storage.ts';

/**
 * How long a program may show no progress before it counts as finished. Stock clients commit their offsets every 5 s.
 */
export const programIdleMs = 8_000;

/**
 * The messages that correspond to each id that the program has reported. The map is empty if the ids could not be
 * matched, and `doubts` then says why.
 */
export interface MatchedReports {
  readonly byId: ReadonlyMap<string, readonly ProgramMessage[]>;
  /** The ids that the program reported as acknowledged within the observed period. */
  readonly acknowledged: readonly string[];
  readonly doubts: readonly Doubt[];
}

export function matchReports(
  messages: readonly ProgramMessage[],
  { events, period }: ProgramObservations,
): MatchedReports {
  const reported = new Set([...events.sent, ...events.processed.keys()]);
  const unmatched = (...doubts: Doubt[]): MatchedReports => ({ byId: new Map(), acknowledged: [], doubts });
  if (reported.size === 0) return events.isAnnounced ? unmatched({ kind: 'no-events' }) : unmatched();
  const { idOf, ambiguous } = inferMessageIds(reported, messages, events.acknowledged);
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

/**
 * Finds the program's mistakes in sending. Returns the ids of the unconfirmed, unreplicated and resent messages
 * (defined in `MessageCounts`), and any doubts.
 */
export function findSendingMistakes(
  messages: readonly ProgramMessage[],
  { byId, acknowledged }: MatchedReports,
  { events, period }: ProgramObservations,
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

export interface ProcessingFindings {
  /** The ids of stored messages that were delivered, but not processed. */
  readonly dropped: readonly string[];
  readonly duplicates: readonly string[];
  /** The receipts whose processing the program reports. */
  readonly covered: ReadonlySet<GroupReceipt>;
  /** The part of `covered` for which the program's reports are better evidence than the consumer's commits. */
  readonly explained: ReadonlySet<GroupReceipt>;
  readonly doubts: readonly Doubt[];
}

export function analyzeProcessing(
  receipts: readonly GroupReceipt[],
  { byId }: MatchedReports,
  { events, period }: ProgramObservations,
): ProcessingFindings {
  const idOf = new Map([...byId].flatMap(([id, messages]) => messages.map((message) => [message, id] as const)));
  // A message that the lab sent (`--feed`) has a known id only once the program has processed it. Until then, use its
  // key.
  const nameOf = ({ message }: GroupReceipt) => idOf.get(message) ?? (message.isFed ? message.key : '');
  const timesOf = (id: string) => events.processed.get(id)?.length ?? 0;
  // A report does not name its listener, and some listeners may not report at all. So an id is checked only if some id
  // that goes to the same listeners was reported.
  const listenersOf = (idReceipts: readonly GroupReceipt[]) =>
    [...new Set(idReceipts.map(({ subscription: { group, topic } }) => `${group} ${topic}`))].join();
  const named = [...Map.groupBy(receipts, nameOf)].filter(([id]) => id !== '');
  const reporting = new Set(named.filter(([id]) => timesOf(id) > 0).map(([, idReceipts]) => listenersOf(idReceipts)));
  const isSilent = events.isAnnounced && events.processed.size === 0 && byId.size > 0;
  const groups = named.filter(([, idReceipts]) => isSilent || reporting.has(listenersOf(idReceipts)));
  const isPartial = (idReceipts: readonly GroupReceipt[], id: string) =>
    timesOf(id) > 0 && timesOf(id) < expectedTimes(idReceipts.filter(({ deliveries }) => deliveries.length > 0));
  const idsWhere = (holds: (idReceipts: GroupReceipt[], id: string) => boolean) =>
    groups.filter(([id, idReceipts]) => holds(idReceipts, id)).map(([id]) => id);
  const unprocessed = (holds: (receipt: GroupReceipt) => boolean) =>
    idsWhere(
      (idReceipts, id) =>
        timesOf(id) === 0 &&
        idReceipts.every((receipt) => holds(receipt) || receipt.state === 'notStored') &&
        idReceipts.some(({ message }) => message.storage === 'stored'),
    );
  // A program can commit first and process messages in the background. A message counts as dropped only once the
  // program has finished processing the others.
  const workedMs = groups.reduce(
    (latest, [id]) => Math.max(latest, events.processed.get(id)?.[0] ?? latest),
    -Infinity,
  );
  const isInHand = ({ state }: GroupReceipt) => ['committed', 'uncommitted', 'stuck', 'received'].includes(state);
  const isGivenUp = ({ state, deliveries, dueMs }: GroupReceipt) => {
    if (state === 'committed') return workedMs <= period.readMs - programIdleMs;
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

/**
 * Returns how often the program should report an id as processed. An id can be in several different messages, each of
 * which can have several receivers.
 */
function expectedTimes(receipts: readonly GroupReceipt[]): number {
  const distinct = new Map(
    receipts.map(({ subscription: { group, receivers }, message: { topic, tags, bodyCrc, isFed, key } }) => [
      `${group} ${topic} ${tags} ${isFed ? key : bodyCrc}`,
      receivers,
    ]),
  );
  return [...distinct.values()].reduce((sum, receivers) => sum + receivers, 0);
}
