import { secondsText } from '../../../base/text/units.ts';
import type { Judgement } from '../../verdict/account.ts';
import { granted, type GroupEvidence } from '../../verdict/allowance.ts';
import type { SavedCheck } from '../../verdict/evidence-file.ts';
import type { Check } from '../../check/checks.ts';
import { type SendAttempt, type Violation, violationsOf } from '../../check/ledger.ts';
import type { ProgramMessages, ProgramResult } from '../../run/program-result.ts';
import { judgePresence } from '../../verdict/presence.ts';
import { stockTopic } from '../stock-topic.ts';
import { messageIds } from './message-ids.ts';
import { type Fates, fatesOf, type ProgramEvents } from './program-history.ts';
import type { ProgramTap, StoredPlace } from './program-tap.ts';

export interface ProgramLimits {
  /**
   * The most duplicates allowed. If absent, the only violation is resending an acknowledged message before the failure.
   */
  duplicates?: number;
  outageMs?: number;
}

export interface ProgramEvidence extends SavedCheck {
  readonly type: 'program';
  readonly group: GroupEvidence;
  readonly events: ProgramEvents;
  readonly traffic: Pick<ProgramTap, 'sends' | 'deliveries'>;
  /** Every message that the master returned. */
  readonly log: readonly StoredPlace[];
  readonly period: { readonly faultMs: number; readonly endMs: number };
  /** Every replica has `allAckInSyncStateSet=true`. */
  readonly waitsForAll: boolean;
  readonly limits: ProgramLimits;
}

/** The sends that the brokers answered within the period. The `key` of each is the id that the program gave its message. */
export function programAttempts({ events, traffic, period, group }: ProgramEvidence): SendAttempt[] {
  const common = { producer: 'program', topic: stockTopic.topicName, brokerName: group.name };
  const sends = messageIds(events.sent, traffic.sends).byId(
    traffic.sends.filter(({ answeredMs }) => answeredMs <= period.endMs),
  );
  return [...sends].flatMap(([key, own]) =>
    Array.from(own, ({ names: _names, broker: _broker, ...send }, i) => ({
      ...common,
      key,
      attemptNo: i + 1,
      ...send,
    })),
  );
}

export function judgeProgram(evidence: ProgramEvidence): Judgement & { readonly messages: ProgramMessages } {
  const { group, events, traffic, log, period, waitsForAll, limits } = evidence;
  const fates = fatesOf(events, traffic, log, period);
  const found = new Set(messageIds(events.sent, traffic.sends).byId(log).keys());
  const ofServer = judgePresence({ kind: 'message', sent: programAttempts(evidence), found, group });
  const unsafeSetting = waitsForAll ? 'enableElectUncleanMaster' : 'allAckInSyncStateSet';
  const displaced = new Set(fates.displaced);
  const of = (check: Check, ids: readonly string[], what: string) =>
    violationsOf(
      check,
      ids.map((id) => ({ id })),
      what,
    );
  const ofDuplicates =
    limits.duplicates === undefined
      ? of('program-duplicates', fates.resent, 'messages were sent again after a broker had acknowledged them')
      : of(
          'program-duplicates',
          fates.duplicates.length > limits.duplicates ? fates.duplicates : [],
          `messages were processed more than once, and the limit is ${limits.duplicates}`,
        );
  const counts = Object.fromEntries(
    Object.entries(fates).map(([name, ids]: [string, readonly string[]]) => [name, ids.length]),
  );
  return {
    fates: ofServer.fates,
    messages: {
      ...(counts as Record<keyof Fates, number>),
      allowedBy: fates.lostByServer.length > 0 && ofServer.violations.length === 0 ? unsafeSetting : null,
    },
    violations: [
      ...ofServer.violations,
      ...of(
        'program-unconfirmed',
        fates.unconfirmed,
        'messages that no broker acknowledged were reported as acknowledged, and are lost',
      ),
      ...of(
        'no-skip',
        fates.unprocessed.filter((id) => !displaced.has(id)),
        'stored messages were never processed',
      ),
      ...of(
        'one-value-per-place',
        waitsForAll && granted(group).mayLose.length === 0 ? fates.displaced : [],
        'messages were skipped, because the consumer had read other messages at their offsets',
      ),
      ...ofDuplicates,
    ],
  };
}

export function outageViolations({ sending, consuming }: ProgramResult, { outageMs }: ProgramLimits): Violation[] {
  return Object.entries({ sending, consuming }).flatMap(([what, interruption]): Violation[] => {
    if (outageMs === undefined || interruption === null) return [];
    const { stoppedMs, hasResumed } = interruption;
    const stop = hasResumed ? `stopped for ${secondsText(stoppedMs)}` : 'did not resume during the failure';
    const text = `${what} ${stop}, and the limit is ${secondsText(outageMs, 0)}`;
    return hasResumed && stoppedMs <= outageMs ? [] : [{ check: 'program-outage', text, rows: [] }];
  });
}
