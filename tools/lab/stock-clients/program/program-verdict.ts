// Converts the outcomes of a program's messages into counts and violations.
import { isOn } from '../../../base/input/settings-file.ts';
import { secondsText } from '../../../base/text/units.ts';
import { withLossContext, withOrigins } from '../../assertions/messages/loss-context.ts';
import { allowedLossWindows } from '../../assertions/messages/loss-windows.ts';
import { brokerNames } from '../../assertions/messages/message-evidence.ts';
import { mayBeLost } from '../../check/checker.ts';
import type { Check } from '../../check/checks.ts';
import { type SendAttempt, type Violation, violationsOf } from '../../check/ledger.ts';
import { noAcknowledgedLoss } from '../../check/messages.ts';
import type { ProgramMessages, ProgramResult } from '../../run/program-result.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Fates } from './program-history.ts';

export interface ProgramLimits {
  /**
   * The most duplicates allowed. If absent, the only violation is resending an acknowledged message before the failure.
   */
  duplicates?: number;
  outageMs?: number;
}

/** @param attempts the sends that reached the brokers. The `key` of each is the id that the program gave its message. */
export function judgeMessages(
  trial: Trial,
  fates: Fates,
  attempts: readonly SendAttempt[],
  limits: ProgramLimits,
): { readonly messages: ProgramMessages; readonly violations: readonly Violation[] } {
  const { cluster, replicas } = trial;
  const sends = { attempts, brokerAt: brokerNames(trial), mayLose: allowedLossWindows(trial) };
  const lost = new Set(fates.lostByServer);
  const forbidden = attempts.filter((one) => lost.has(one.key) && one.outcome === 'SEND_OK' && !mayBeLost(one, sends));
  const { history } = cluster.observer;
  const waitsForAll = replicas.every((one) => isOn(cluster.configOf(one).allAckInSyncStateSet));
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
    messages: {
      ...(counts as Record<keyof Fates, number>),
      allowedBy: lost.size > 0 && forbidden.length === 0 ? unsafeSetting : null,
    },
    violations: [
      ...withLossContext(withOrigins(noAcknowledgedLoss(forbidden, []), sends, history), sends, history),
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
        waitsForAll && sends.mayLose.length === 0 ? fates.displaced : [],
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
