// Judges one check of messages. The invariants examine the messages that were found, and `classifyMessages` accounts
// for the missing messages.
import type { Judgement } from '../account.ts';
import { LossAllowances } from '../allowance.ts';
import { checksIfEvidence } from '../checks.ts';
import { classifyMessages } from '../classify.ts';
import { keysOf, type SendRow, type ServedMessage, type Violation } from '../history/ledger.ts';
import { type MessageRows, type MessagesInput, isAnomalyTolerated } from '../history/messages-reading.ts';
import { hasQueueOffset, isAcknowledged, isReceipt } from '../history/rows.ts';
import {
  checkMessages,
  checksWithEvidence,
  missingDeliveries,
  unreadableAcknowledgedSends,
} from '../invariants/checker.ts';
import { duplicatedKeys } from '../invariants/duplicates.ts';
import { withoutRevocableResponses } from '../invariants/revoked.ts';
import { openTransactions } from '../invariants/transactions.ts';
import { withMessageOrigins } from '../origins.ts';
import { type EarlierFindings, noEarlierFindings } from '../message-status.ts';
import { ConsumptionCheck } from './consumption.ts';
import { MasterContents } from './master-read.ts';
import { messageStatuses } from './statuses.ts';

/**
 * The checks that examine only what was read. An incomplete read, or a read from the wrong broker, cannot make them
 * fail.
 */
const inAnyRead: ReadonlySet<string> = new Set(['contents', 'nothing-invented', 'filter-position']);

export function judgeMessages(reading: MessagesInput, earlier: EarlierFindings = noEarlierFindings): Judgement {
  const { group, followUps, replicas = [], members = [] } = reading;
  const read = new MasterContents(reading, earlier);
  const mayLose = group === undefined ? [] : new LossAllowances(group).periods;
  const isRevocable = (address: string, atMs: number) =>
    mayLose.some(
      ({ broker, afterMs, untilMs }) => broker === group?.brokers.get(address) && atMs > afterMs && atMs <= untilMs,
    );
  const promised = {
    ...reading,
    stored: read.rows,
    followUps: followUps && withoutRevocableResponses(followUps, isRevocable),
  };
  const required = withOptional(promised, (row) => earlier.reported.has(row.key) || read.isExcused(row));
  const wrong = annotateViolations(checkMessages(required, mayLose), reading, required, read);

  const isWhole = wrong.length === 0 && unreadableAcknowledgedSends(required.sends, required.stored).length === 0;
  const consumption = new ConsumptionCheck(reading, read, earlier, isWhole);
  const classes = classifyMessages(messageStatuses(reading, read, consumption, earlier), reading, earlier);

  // Brokers do not check transactions or redeliver in order, so a message with follow-ups keeps its whole deadline.
  const overtaken = followUps === undefined ? [] : classes.violations.flatMap(({ keys = [] }) => keys);
  const irrevocable = promised.sends.filter(
    ({ address, answeredMs = 0 }) => !address || !isRevocable(address, answeredMs),
  );
  const awaited = [
    ...(classes.awaited ?? []),
    ...keysOf(missingDeliveries(required, mayLose).filter((row) => !read.isGone(row))),
    ...overtaken,
    ...openTransactions({ ...promised, sends: irrevocable }),
  ];
  return {
    fates: classes.fates,
    violations: [...classes.violations, ...consumption.skippedWithoutAcknowledgement(), ...wrong],
    checked: [
      ...classes.checked,
      ...checksIfEvidence(reading.stored !== null, ...checksWithEvidence(required)),
      ...consumption.checked,
    ],
    duplicates: duplicatedKeys(read.rows),
    awaited: [...new Set(awaited)],
    settles: [...(classes.settles ?? []), ...wrong.flatMap(({ keys = [] }) => keys), ...vanishedDeliveries(reading)],
    lacksAnswer: !members?.every((member) => replicas.some(({ address }) => address === member)),
  };
}

/** Adds to each violation where its messages were stored, and whether it depends on timing. */
function annotateViolations(
  violations: Violation[],
  reading: MessagesInput,
  required: MessageRows,
  read: MasterContents,
): Violation[] {
  const { group, standing, sends } = reading;
  if (violations.length === 0) return violations;
  const certain = standing === undefined ? violations : certainViolations(reading, required, read);
  return violations.map((violation) => {
    const isCertain = certain.some(({ check }) => check === violation.check);
    const marked: Violation = isCertain ? violation : { ...violation, dependsOnTiming: true };
    return group === undefined ? marked : withMessageOrigins(marked, sends.filter(isReceipt), group);
  });
}

/**
 * Returns the violations that would remain if replication had been slowed as much as the machine was, and if all late
 * messages still arrived.
 */
function certainViolations(
  { group, standing }: MessagesInput,
  required: MessageRows,
  read: MasterContents,
): Violation[] {
  const mayLose =
    group === undefined
      ? []
      : [group.tolerance, { of: 'settings' } as const].flatMap(
          (tolerance) => new LossAllowances({ ...group, tolerance }, group.stretch).periods,
        );
  const decided = withOptional(required, (row) => !read.has(row) && !read.isGone(row));
  const violations = checkMessages({ ...decided, replicas: required.givesOutSafely ? required.replicas : [] }, mayLose);
  return standing === 'confirmed' ? violations : violations.filter(({ check }) => inAnyRead.has(check));
}

/**
 * Returns a copy of the rows in which the selected messages need not be readable: their sends count as unanswered, and
 * their deliveries are dropped.
 */
function withOptional(messages: MessageRows, isOptional: (row: SendRow | ServedMessage) => boolean): MessageRows {
  return {
    ...messages,
    sends: messages.sends.map((send) =>
      isAcknowledged(send) && isOptional(send) ? { ...send, outcome: 'unknown' } : send,
    ),
    deliveries: messages.deliveries?.filter((row) => !hasQueueOffset(row) || !isOptional(row)),
  };
}

/**
 * Returns the keys of messages that were never acknowledged, reached a consumer, and are now gone. They are marked as
 * settled, so that a later check does not attribute their loss to a later fault.
 */
function vanishedDeliveries(reading: MessagesInput): string[] {
  const { sends, stored, deliveries = [], standing } = reading;
  if (standing !== 'confirmed' || isAnomalyTolerated(reading, 'revoked-deliveries')) return [];
  return [...keysOf(deliveries).difference(keysOf([...sends.filter(isAcknowledged), ...(stored ?? [])]))];
}
