import { type CheckName, checksIfEvidence } from '../checks.ts';
import {
  type SendAttempt,
  type SendKind,
  type Violation,
  violationsFromRows,
  keyRows,
  keysOf,
  repeatedRows,
} from '../history/ledger.ts';
import type { MessageCounts, ProgramMessages } from './result.ts';
import type { MessageFate, Judgement } from '../account.ts';
import { arrivalEvidence } from '../history/messages-reading.ts';
import { judgeMessages } from '../messages/messages.ts';
import { checkRecalledNotDelivered, checkTimersNotEarly } from '../invariants/timers.ts';
import { checkRolledBackNotReadable } from '../invariants/transactions.ts';
import type { ProgramEvidence, ProgramLimits } from './evidence.ts';
import { type ProgramMessageFates, determineProgramFates } from './fates.ts';
import type { MessageStorageState } from './storage.ts';
import { LossAllowances } from '../allowance.ts';
import { createTruncationCauseFinder } from './truncation.ts';
import { isApplicationTopic, type TappedSend } from './traffic.ts';
import { checkNoUnsentMessages, checkOrderWithinQueue } from '../invariants/messages.ts';
import { checkStoredOnce } from '../invariants/duplicates.ts';

/** The sends that the brokers answered within the period. */
export function programSendAttempts({ traffic, period, group }: ProgramEvidence): SendAttempt[] {
  const sends = traffic.sends.filter(({ answeredMs }) => answeredMs <= period.endMs);
  return [...Map.groupBy(sends, ({ key }) => key).values()].flatMap((attempts) =>
    Array.from(
      attempts,
      ({ key, topic, isFed, sentMs, answeredMs, outcome, code, remark, queueId, queueOffset, offsetMsgId }, i) => {
        const response = { answeredMs, outcome, code, remark, queueId, queueOffset, offsetMsgId };
        return {
          producer: isFed ? 'feed' : 'program',
          key,
          attemptNo: i + 1,
          topic,
          brokerName: group.name,
          sentMs,
          ...response,
        };
      },
    ),
  );
}

export function judgeProgram(evidence: ProgramEvidence): Judgement & { readonly messages: ProgramMessages } {
  const { group, waitsForAll, limits, events } = evidence;
  const fates = determineProgramFates(evidence);
  const { messages, lists, topics, doubts } = fates;
  const kept = (...kinds: MessageStorageState[]) =>
    keysOf(messages.filter((message) => message.isAcknowledged && kinds.includes(message.storage)));
  const unread = kept('unread');
  const sends = programSendAttempts(evidence).filter(({ key }) => !unread.has(key));
  const ofServer = judgeMessages({
    ...arrivalEvidence(sends, keyRows(kept('stored', 'scheduled', 'undecided', 'overdue'))),
    wait: 'full',
    sacrificed: kept('withdrawn'),
    group,
  });
  const isOfCrash = [...ofServer.fates.values()].some((fate) => fate.class === 'allowed' && fate.by.event === 'crash');
  const ofFailover = waitsForAll ? 'enableElectUncleanMaster' : 'allAckInSyncStateSet';
  const unsafeSetting = isOfCrash ? 'transientStorePoolEnable' : ofFailover;
  const { periods } = new LossAllowances(group);
  const causeOf = createTruncationCauseFinder(periods, evidence.traffic.deliveries);
  const affected = fates.receipts.filter(({ state }) => state === 'retryLost' || state === 'displaced');
  const unexcused = keysOf(affected.filter((receipt) => causeOf(receipt) === undefined).map(({ message }) => message));
  const lostRetries = lists.lostRetries.filter((key) => unexcused.has(key));
  const displaced = lists.displaced.filter((key) => unexcused.has(key));
  const acknowledged = keysOf(messages.filter(({ isAcknowledged }) => isAcknowledged));
  const classed = (keys: readonly string[], fate: MessageFate) =>
    keys.filter((key) => acknowledged.has(key)).map((key) => [key, fate] as const);
  const overdue = [...lists.overdue, ...lists.overdueRetries, ...lists.notRedelivered];
  const counts = Object.fromEntries(Object.entries(lists).map(([name, { length }]) => [name, length]));
  return {
    fates: new Map<string, MessageFate>([
      ...ofServer.fates,
      ...classed([...unread, ...fates.unresolved.filter((key) => ofServer.fates.get(key)?.class === 'found')], {
        class: 'unchecked',
      }),
      ...classed(overdue, { class: evidence.wasOverloaded ? 'unchecked' : 'lost' }),
      ...classed(lostRetries, { class: 'lost' }),
    ]),
    messages: {
      ...(counts as Record<keyof MessageCounts, number>),
      allowedBy: lists.lostByServer.length > 0 && ofServer.violations.length === 0 ? unsafeSetting : null,
      reportsSends: events.acknowledged.size > 0,
      topics,
      doubts,
    },
    checked: [
      ...checksIfEvidence(acknowledged.size > 0, 'no-acknowledged-loss', 'program-duplicates'),
      ...checksIfEvidence(
        evidence.log.length > 0,
        'contents',
        'exactly-once',
        'nothing-invented',
        'order-within-queue',
      ),
      ...checksIfEvidence(fates.receipts.length > 0, 'no-skip'),
    ],
    violations: [
      ...ofServer.violations,
      ...wronglyStored(evidence, fates),
      ...of('contents', lists.altered, 'messages have a different body, tag, keys or properties'),
      ...programViolations(fates, limits),
      ...deferredViolations(fates),
      ...of(
        'one-value-per-place',
        displaced,
        'messages were skipped, because the consumer had read other messages at their offsets',
      ),
      ...of('retry-delivered', lostRetries, 'messages that were sent back for a retry are lost'),
      ...(periods.length === 0 ? truncationViolations(fates) : []),
    ],
  };
}

/**
 * Returns violations for messages that are stored more often than the program sent them, or that it never sent, and for
 * ordinary messages that the master serves in a different order than it acknowledged them.
 */
function wronglyStored(evidence: ProgramEvidence, { messages }: ProgramMessageFates): Violation[] {
  const { group } = evidence;
  const { sends } = evidence.traffic;
  const topics = new Set(sends.map(({ topic }) => topic).filter(isApplicationTopic));
  const log = evidence.log.filter(({ topic }) => topics.has(topic));
  const held = sends.filter(({ dueMs, decisions }) => dueMs !== undefined || decisions !== undefined);
  const unordered = keysOf([...held, ...repeatedRows(sends), ...repeatedRows(log)]);
  const places = new Map(log.filter(({ key }) => !unordered.has(key)).map((copy) => [copy.key, copy]));
  const asServed = programSendAttempts(evidence).flatMap((attempt) => {
    const place = places.get(attempt.key);
    return place?.queueId === attempt.queueId ? Object.assign(attempt, { queueOffset: place.queueOffset }) : [];
  });
  const repeated = checkStoredOnce({
    sends: sends.map((send) => ({ key: send.key, kind: kindOf(send) })),
    stored: messages
      .flatMap(({ topic, copies }) => copies.filter((copy) => copy.topic === topic))
      .map((copy) => Object.assign({ brokerName: group.name }, copy)),
    group,
    tolerates: ['repeats-after-faults'],
  });
  return [...repeated, ...checkNoUnsentMessages(sends, log), ...checkOrderWithinQueue(asServed)];
}

function kindOf({ dueMs, decisions }: TappedSend): SendKind {
  if (decisions !== undefined) return 'transactional';
  return dueMs === undefined ? 'ordinary' : 'timer';
}

function programViolations({ lists }: ProgramMessageFates, { duplicates: limit }: ProgramLimits): Violation[] {
  const { unconfirmed, revoked, dropped, stuck, skipped, stalled, resent, duplicates } = lists;
  return [
    ...of(
      'program-unconfirmed',
      unconfirmed,
      'messages that no broker acknowledged were reported as acknowledged, and are lost',
    ),
    ...of(
      'program-unconfirmed',
      revoked,
      'transactions were committed, and then rolled back when a broker checked them',
    ),
    ...of('no-skip', [...dropped, ...stuck, ...skipped, ...stalled], 'stored messages were never processed'),
    ...(limit === undefined
      ? of('program-duplicates', resent, 'messages were sent again after a broker had acknowledged them')
      : of(
          'program-duplicates',
          duplicates.length > limit ? duplicates : [],
          `messages were consumed more than once, and the limit is ${limit}`,
        )),
  ];
}

function deferredViolations({
  messages,
  held,
  lists: { overdue, overdueRetries, notRedelivered },
}: ProgramMessageFates): Violation[] {
  const transactions = keysOf(messages.filter(({ decisions }) => decisions !== undefined));
  return [
    ...of(
      'committed-delivered',
      overdue.filter((key) => transactions.has(key)),
      'committed messages did not reach their topic',
    ),
    ...of(
      'timer-delivered',
      overdue.filter((key) => !transactions.has(key)),
      'due messages did not reach their topic',
    ),
    ...of('retry-delivered', overdueRetries, 'due retries did not reach their retry topic'),
    ...of('pop-delivered', notRedelivered, 'unacknowledged POP messages were not delivered again'),
    ...checkTimersNotEarly(held),
    ...checkRolledBackNotReadable(held),
  ];
}

/** Returns the violations that a log truncation can cause. They are reported only if the settings allowed no loss. */
function truncationViolations({ held, misordered }: ProgramMessageFates): Violation[] {
  return [
    ...checkRecalledNotDelivered(held),
    ...of('consumed-in-order', misordered, 'messages reached an orderly consumer after later ones of their queue'),
  ];
}

function of(check: CheckName, ids: readonly string[], what: string): Violation[] {
  return violationsFromRows(
    check,
    ids.map((id) => ({ id })),
    what,
  );
}
