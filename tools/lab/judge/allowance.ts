import { type LossWindow, mayBeLost } from './invariants/checker.ts';
import type { SendAttempt } from './history/ledger.ts';
import { masterTerms } from './history/master-terms.ts';
import type { Fate, LossEvent } from './account.ts';
import type { Timed } from './history/events.ts';

/** A period in which the settings allow a broker's messages to be lost, provided that the event happened to it. */
export type Allowance = LossWindow & Omit<LossEvent, 'atMs'>;

/** The messages that a replica had just after another replica failed. */
export interface SurvivingCopy {
  readonly broker: string;
  readonly keys: ReadonlySet<string>;
}

/** What had happened to a broker group at the time of a check. */
export interface GroupEvidence {
  readonly name: string;
  readonly history: readonly Timed[];
  /** The names of its replicas, by address. */
  readonly brokers: ReadonlyMap<string, string>;
  /** What the check accepts, which can be less than the settings allow. */
  readonly allowances: readonly Allowance[];
  /** What the settings allow, with replication and flushes as slow as the machine was measured to be. */
  readonly underLoad: readonly Allowance[];
  readonly copies: readonly SurvivingCopy[];
}

export interface Granted {
  readonly mayLose: readonly (Allowance & LossEvent)[];
  readonly brokerAt: (address: string) => string | undefined;
}

/** The allowances whose event is in the group's history, in the form that `mayBeLost` takes. */
export function granted(group: GroupEvidence, allowances = group.allowances): Granted {
  const mayLose = allowances.flatMap((allowance) => {
    const atMs = observedMs(allowance, group);
    return atMs === undefined ? [] : [{ ...allowance, atMs }];
  });
  return { mayLose, brokerAt: (address) => group.brokers.get(address) };
}

/** Everything that the check or the settings allow. A loss outside it does not depend on timing. */
export function grantedUnderLoad(group: GroupEvidence): Granted {
  return granted(group, [...group.allowances, ...group.underLoad]);
}

/** The fate of a missing message that an allowance covers. Undefined if none does. */
export function allowedFate(
  attempt: SendAttempt,
  { mayLose, brokerAt }: Granted,
  copies: readonly SurvivingCopy[],
): Fate | undefined {
  const by = mayLose.find((one) => mayBeLost(attempt, { mayLose: [one], brokerAt }));
  if (by === undefined) return undefined;
  const lostItsOwn = (name: string) =>
    mayLose.some(
      ({ event, broker, afterMs, untilMs }) =>
        event !== 'failover' && broker === name && afterMs < attempt.answeredMs && attempt.sentMs <= untilMs,
    );
  const survivor = copies.find(
    ({ broker, keys }) => broker !== by.broker && keys.has(attempt.key) && !lostItsOwn(broker),
  );
  return { class: 'allowed', by, survivor: survivor?.broker };
}

function observedMs({ event, broker, afterMs }: Allowance, { history, name }: GroupEvidence): number | undefined {
  if (event === 'failover') {
    const terms = masterTerms(history, name);
    return terms.find(({ seenMs }, i) => terms[i - 1]?.broker === broker && seenMs > afterMs)?.seenMs;
  }
  return history.find(
    (one) => one.kind === 'process' && one.process === broker && one.isExit === true && one.atMs > afterMs,
  )?.atMs;
}
