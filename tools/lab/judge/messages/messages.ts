// Judges a reading of messages: the invariants examine those that are there, and `classify` accounts for the others.
import type { Judgement } from '../account.ts';
import { Allowances } from '../allowance.ts';
import { checksIf } from '../checks.ts';
import { classify } from '../classify.ts';
import { keysOf, type Send, type Served, type Violation } from '../history/ledger.ts';
import { type Messages, type MessagesInput, tolerates } from '../history/messages-reading.ts';
import { hasPlace, isAcknowledged, isReceipt } from '../history/rows.ts';
import { checkMessages, checksWithEvidence, missingDeliveries, unreadable } from '../invariants/checker.ts';
import { duplicatedKeys } from '../invariants/duplicates.ts';
import { withoutRevocable } from '../invariants/revoked.ts';
import { openTransactions } from '../invariants/transactions.ts';
import { withOrigins } from '../origins.ts';
import { type Earlier, nothingEarlier } from '../message-status.ts';
import { Consumption } from './consumption.ts';
import { MasterRead } from './master-read.ts';
import { statusesOf } from './statuses.ts';

/**
 * The checks that examine only what was read. An incomplete read, or a read from the wrong broker, cannot make them
 * fail.
 */
const inAnyRead: ReadonlySet<string> = new Set(['contents', 'nothing-invented', 'filter-position']);

export function judgeMessages(reading: MessagesInput, earlier: Earlier = nothingEarlier): Judgement {
  const { group, followUps, replicas = [], members = [] } = reading;
  const read = new MasterRead(reading, earlier);
  const mayLose = group === undefined ? [] : new Allowances(group).periods;
  const isRevocable = (address: string, atMs: number) =>
    mayLose.some(
      ({ broker, afterMs, untilMs }) => broker === group?.brokers.get(address) && atMs > afterMs && atMs <= untilMs,
    );
  const promised = { ...reading, stored: read.rows, followUps: followUps && withoutRevocable(followUps, isRevocable) };
  const required = withOptional(promised, (row) => earlier.reported.has(row.key) || read.isExcused(row));
  const wrong = explained(checkMessages(required, mayLose), reading, required, read);

  const isWhole = wrong.length === 0 && unreadable(required.sends, required.stored).length === 0;
  const consumption = new Consumption(reading, read, earlier, isWhole);
  const classes = classify(statusesOf(reading, read, consumption, earlier), reading, earlier);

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
      ...checksIf(reading.stored !== null, ...checksWithEvidence(required)),
      ...consumption.checked,
    ],
    duplicates: duplicatedKeys(read.rows),
    awaited: [...new Set(awaited)],
    settles: [...(classes.settles ?? []), ...wrong.flatMap(({ keys = [] }) => keys), ...vanishedDeliveries(reading)],
    lacksAnswer: !members?.every((member) => replicas.some(({ address }) => address === member)),
  };
}

/** Adds to each violation where its messages were stored, and whether it depends on timing. */
function explained(violations: Violation[], reading: MessagesInput, required: Messages, read: MasterRead): Violation[] {
  const { group, standing, sends } = reading;
  if (violations.length === 0) return violations;
  const certain = standing === undefined ? violations : certainViolations(reading, required, read);
  return violations.map((violation) => {
    const isCertain = certain.some(({ check }) => check === violation.check);
    const marked: Violation = isCertain ? violation : { ...violation, dependsOnTiming: true };
    return group === undefined ? marked : withOrigins(marked, sends.filter(isReceipt), group);
  });
}

/** The violations that remain if replication was as slow as the machine, and all late messages arrive. */
function certainViolations({ group, standing }: MessagesInput, required: Messages, read: MasterRead): Violation[] {
  const mayLose =
    group === undefined
      ? []
      : [group.tolerance, { of: 'settings' } as const].flatMap(
          (tolerance) => new Allowances({ ...group, tolerance }, group.stretch).periods,
        );
  const decided = withOptional(required, (row) => !read.has(row) && !read.isGone(row));
  const violations = checkMessages({ ...decided, replicas: required.givesOutSafely ? required.replicas : [] }, mayLose);
  return standing === 'confirmed' ? violations : violations.filter(({ check }) => inAnyRead.has(check));
}

/** Returns the rows in which these messages may or may not be readable. */
function withOptional(messages: Messages, isOptional: (row: Send | Served) => boolean): Messages {
  return {
    ...messages,
    sends: messages.sends.map((send) =>
      isAcknowledged(send) && isOptional(send) ? { ...send, outcome: 'unknown' } : send,
    ),
    deliveries: messages.deliveries?.filter((row) => !hasPlace(row) || !isOptional(row)),
  };
}

/**
 * The keys of messages that were never acknowledged, reached a consumer, and are gone. A later check must not blame its
 * own fault.
 */
function vanishedDeliveries(reading: MessagesInput): string[] {
  const { sends, stored, deliveries = [], standing } = reading;
  if (standing !== 'confirmed' || tolerates(reading, 'revoked-deliveries')) return [];
  return [...keysOf(deliveries).difference(keysOf([...sends.filter(isAcknowledged), ...(stored ?? [])]))];
}
