import { countedDoubt, type Doubt, type MessageCounts, type TopicResult } from './result.ts';
import { isCopyIntact } from './traffic.ts';
import { clientRecoveryMs, isOverdue } from '../deadlines.ts';
import type { ProgramObservations } from './evidence.ts';
import { classifyFailedSends } from './failed-sends.ts';
import { type GroupReceipt, groupReceipts } from './receipts.ts';
import { matchReports, analyzeProcessing, findSendingMistakes } from './reports.ts';
import { type ProgramMessage, collectProgramMessages, type MessageStorageState } from './storage.ts';
import { heldBackMessageRows } from './held-rows.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import { earlyMessages, storedDespiteRecall } from '../invariants/timers.ts';
import { storedDespiteRollback } from '../invariants/transactions.ts';

/** What became of a program's messages. */
export interface ProgramMessageFates {
  readonly messages: readonly ProgramMessage[];
  readonly receipts: readonly GroupReceipt[];
  /** The timer, delayed and transactional messages, as the rows that the invariants examine. */
  readonly held: MessageRows;
  /**
   * The messages that make up each count. They are listed by the program's ids if the count is based on the program's
   * reports, and otherwise by key.
   */
  readonly lists: Readonly<Record<keyof MessageCounts, readonly string[]>>;
  /** The part of `outOfOrder` that orderly consumers received. */
  readonly misordered: readonly string[];
  /**
   * The keys of the messages whose next step, such as a delivery or a commit, should have happened by now, but whose
   * loss is not certain.
   */
  readonly unresolved: readonly string[];
  readonly topics: readonly TopicResult[];
  readonly doubts: readonly Doubt[];
}

export function determineProgramFates(observed: ProgramObservations): ProgramMessageFates {
  const { events, period, unread } = observed;
  const messages = collectProgramMessages(observed);
  const matched = matchReports(messages, observed);
  const promised = new Set(matched.acknowledged.flatMap((id) => matched.byId.get(id) ?? []));
  const receipts = groupReceipts(
    messages.filter((message) => message.isExpected || promised.has(message)),
    observed,
  );
  const { doubts: ofSending, ...sending } = findSendingMistakes(messages, matched, observed);
  const {
    dropped,
    duplicates,
    covered,
    explained,
    doubts: ofProcessing,
  } = analyzeProcessing(receipts, matched, observed);

  const acknowledged = messages.filter(({ isAcknowledged }) => isAcknowledged);
  const kept = (storage: MessageStorageState) => acknowledged.filter((message) => message.storage === storage);
  const received = (holds: (receipt: GroupReceipt) => boolean) => [
    ...new Set(receipts.filter(holds).map(({ message }) => message)),
  ];
  const inState = (...states: GroupReceipt['state'][]) => keysOf(received(({ state }) => states.includes(state)));
  const repeated = received((receipt) => receipt.isRepeated && !covered.has(receipt));
  const unexplained = (state: GroupReceipt['state']) =>
    keysOf(received((receipt) => receipt.state === state && !explained.has(receipt)));
  const stuck = unexplained('stuck');
  const unresolved = [
    ['backlog', inState('backlog')],
    ['unassigned', inState('unassigned')],
    ['uncommitted', unexplained('uncommitted')],
    ['due-retries', inState('retryDue')],
    ['forgotten-commits', keysOf(kept('undecided').filter(({ decisions }) => decisions!.includes('commit')))],
    [
      'unchecked-transactions',
      keysOf(
        kept('undecided').filter(({ sentMs, decidedMs = sentMs }) => isOverdue(decidedMs, period, clientRecoveryMs)),
      ),
    ],
  ] as const;
  const deliveriesOf = Map.groupBy(observed.traffic.deliveries, ({ key }) => key);
  const isAltered = ({ key, copies, sends }: ProgramMessage) =>
    [...copies, ...(deliveriesOf.get(key) ?? [])].some((copy) => !sends.some((send) => isCopyIntact(copy, send)));
  const held = heldBackMessageRows(messages, receipts);
  return {
    messages,
    receipts,
    held,
    lists: {
      ...sending,
      acknowledged: matched.acknowledged.length > 0 ? matched.acknowledged : keysOf(acknowledged),
      failed: [...events.failed].filter((id) => !events.acknowledged.has(id)),
      ...classifyFailedSends(messages, period.endMs),
      altered: keysOf(acknowledged.filter(isAltered)),
      lostByServer: keysOf(kept('missing')),
      lostRetries: keysOf(received(({ state, message }) => state === 'retryLost' && message.storage === 'stored')),
      revoked: keysOf(kept('withdrawn').filter(({ decisions }) => decisions?.[0] === 'commit')),
      unprocessed: [...dropped, ...stuck, ...inState('displaced', 'skipped', 'stalled')],
      dropped,
      stuck,
      displaced: inState('displaced'),
      skipped: inState('skipped'),
      stalled: inState('stalled'),
      beforeStart: inState('beforeStart'),
      overdue: keysOf(kept('overdue')),
      overdueRetries: inState('retryOverdue'),
      notRedelivered: unexplained('popOverdue'),
      recalled: keysOf(storedDespiteRecall(held)),
      early: keysOf(earlyMessages(held)),
      rolledBack: keysOf(storedDespiteRollback(held)),
      duplicates: [...duplicates, ...keysOf(repeated)],
      storedTwice: [
        ...duplicates.filter((id) => isStoredTwice(matched.byId.get(id)!)),
        ...keysOf(repeated.filter((message) => isStoredTwice([message]))),
      ],
      outOfOrder: keysOf(received(({ isOutOfOrder }) => isOutOfOrder)),
      scheduled: keysOf(kept('scheduled')),
      undecided: keysOf(kept('undecided')),
      uncommitted: inState('uncommitted'),
      retrying: inState('retrying', 'retryDue'),
      deadLetters: inState('deadLetter'),
    },
    misordered: keysOf(received(({ isOutOfOrder, subscription }) => isOutOfOrder && subscription.isOrderly)),
    unresolved: unresolved.flatMap(([, keys]) => keys),
    topics: topicsOf(messages, receipts, covered, observed),
    doubts: [
      ...(unread.length === 0 ? [] : [{ kind: 'unread', names: unread } satisfies Doubt]),
      ...matched.doubts,
      ...ofSending,
      ...ofProcessing,
      ...unresolved.flatMap(([kind, keys]) => countedDoubt(kind, keys.length)),
    ],
  };
}

function topicsOf(
  messages: readonly ProgramMessage[],
  receipts: readonly GroupReceipt[],
  covered: ReadonlySet<GroupReceipt>,
  { traffic }: ProgramObservations,
): TopicResult[] {
  const names = new Set([...messages, ...traffic.subscriptions].map(({ topic }) => topic));
  return [...names].sort().map((topic) => {
    const sent = messages.filter((message) => message.topic === topic);
    const owed = receipts.filter((receipt) => receipt.message.topic === topic);
    const groupOf = ({ group }: { readonly group: string }) => ({
      group,
      delivered: owed.filter(({ subscription, deliveries }) => subscription.group === group && deliveries.length > 0)
        .length,
    });
    return {
      topic,
      sent: sent.length,
      acknowledged: sent.filter(({ isAcknowledged }) => isAcknowledged).length,
      groups: traffic.subscriptions.filter((subscription) => subscription.topic === topic).map(groupOf),
      reportsProcessing: owed.length > 0 && owed.every((receipt) => covered.has(receipt)),
    };
  });
}

function isStoredTwice(messages: readonly ProgramMessage[]): boolean {
  const topics = messages.flatMap(({ copies, topic }) =>
    copies.filter((copy) => copy.topic === topic).map(() => topic),
  );
  return new Set(topics).size < topics.length;
}

function keysOf(messages: readonly { readonly key: string }[]): string[] {
  return messages.map(({ key }) => key);
}
