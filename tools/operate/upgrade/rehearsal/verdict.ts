import { t, translatedCount } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import { isLoss } from '../../../lab/judge/checks.ts';
import { noticedMs } from '../../../lab/upgrade/load/write-gaps.ts';
import type { PlanResult } from '../../../lab/upgrade/plan-result.ts';
import { choiceNotes } from '../../../lab/traffic/workload/choose-parts.ts';
import type { PendingOutcome } from '../stores/pending-outcome.ts';
import { outagesOf } from '../runbook/outages.ts';
import { durationRangeText } from '../runbook/manual-duration.ts';
import { failoverLines, recoveryLines, weakenedGroups, disconnectionText } from '../guarantees/failover-text.ts';
import type { RehearsalOutcome } from './conclusion.ts';
import type { RehearsalResult } from './rehearsal.ts';
import type { RollbackResult } from './rollback.ts';
import { lostCount, type MessageCheck } from '../../../lab/upgrade/load/message-check.ts';
import type { Violation } from '../../../lab/judge/history/ledger.ts';

export interface RehearsalVerdict {
  /** The first line is the overall result; figures and reasons follow. */
  readonly lines: readonly string[];
  /** The result with its evidence, and every line about a loss or a failure. */
  readonly summary: readonly string[];
  /** 0 if every step succeeded, writes resumed and nothing was lost; otherwise 1, even if the loss was deliberate. 2 without evidence. */
  readonly exitCode: 0 | 1 | 2;
}

export function rehearsalVerdictOf(result: RehearsalResult): RehearsalVerdict {
  const { script, run, messageCheck, ownLogs, pending, failover, wayBack } = result;
  const emptied = emptiedIn(run);
  const cut = ownLogs.filter(({ kept, bytes, of }) => kept < bytes && !emptied.has(of));
  const afterRollback = wayBack?.messageCheck ?? null;
  const disconnected = failover?.disconnected ?? [];
  const ofChecks = [
    ...(messageCheck?.violations ?? []),
    ...(afterRollback?.violations ?? []).map(({ check, text }) => ({ check: t`${check}, after the rollback`, text })),
    ...disconnected
      .flatMap(({ violations = [] }) => violations)
      .map(({ check, text }) => ({ check: t`${check}, after a master was disconnected`, text })),
  ];
  const broken = [...ofChecks, ...unreported(result, ofChecks)];
  const { unproved = [] } = result.evidence ?? {};
  const startsEmpty = new Set(ownLogs.flatMap(({ of, group }) => (emptied.has(of) ? [group] : [])));
  const missing = pending.filter(({ overdue, lost, group }) => overdue + lost > 0 && !startsEmpty.has(group));
  const skipped = Math.max(messageCheck?.skipped ?? 0, afterRollback?.skipped ?? 0);
  const losses = [
    ...(lostCount(messageCheck) === 0
      ? []
      : [
          t`${translatedCount(lostCount(messageCheck), 'acknowledged message was', 'acknowledged messages were')} lost.`,
        ]),
    ...(skipped === 0 ? [] : [t`Consumers did not receive ${translatedCount(skipped, 'stored message')}.`]),
    ...(lostCount(afterRollback) === 0 ? [] : [lateLossText(lostCount(afterRollback), result)]),
    ...(cut.length === 0 ? [] : [t`Messages from your stores were lost: ${cut.map(({ of }) => of).join(', ')}.`]),
    ...(missing.length === 0
      ? []
      : [t`Pending messages from your stores were not delivered: ${missing.map(({ group }) => group).join(', ')}.`]),
    ...(broken.length === 0 ? [] : [t`${translatedCount(broken.length, 'check', 'checks')} failed: see below.`]),
  ];
  const nothingLost = [...disconnected, ...(failover?.groups ?? [])].every(({ lost }) => lost === 0)
    ? t`No acknowledged message was lost.`
    : t`The steps lost no acknowledged message.`;
  const unharmed = messageCheck === null ? [] : [nothingLost];
  const weakened = weakenedGroups(failover);
  const weakening = t`Do not upgrade this way: afterwards a failover of ${weakened.join(', ')} loses acknowledged messages, which the old settings did not allow. During the upgrade itself:`;
  const failedInTrial = disconnected.flatMap(({ violations = [] }) => violations).length;
  const isTrialOnly =
    weakened.length > 0 && losses.length === 1 && failedInTrial > 0 && failedInTrial === broken.length;
  const answer = [
    ...(weakened.length === 0 ? [] : [weakening]),
    ...endOf(run, script.length),
    ...(losses.length > 0 && !isTrialOnly ? losses : unharmed),
    ...outageOf(run),
    ...disconnected.map(disconnectionText),
  ];
  const failures = [
    ...broken.map(({ check, text }) => t`Failed check ${check}: ${text}`),
    ...(result.shownIssues ?? []).map((id) => t`A check failed through the known issue ${id}.`),
  ];
  const checked = afterRollback ?? messageCheck;
  const summary = [
    answer.join(' '),
    ...(checked === null ? [] : [t`Checked: ${checkedText(checked)}.`]),
    ...failoverLines({ groups: failover?.groups.filter(({ lost }) => lost !== 0) ?? [], skipped: [] }),
    ...(wayBack === null ? [] : [wayBackText(wayBack)]),
    ...run.harms.map(({ what }) => t`Deliberate data loss: ${what}`),
    ...failures,
  ];
  const lines = [
    answer.join(' '),
    ...(run.outcome === 'completed' ? [t`All ${script.length} steps succeeded.`] : []),
    ...byHand(result),
    ...(failover === null ? [] : [...recoveryLines(failover), ...failoverLines(failover)]),
    ...(wayBack === null ? [] : [wayBackText(wayBack)]),
    ...(wayBack?.stoppedMs === undefined
      ? []
      : [t`During the rollback, writes to a group stopped for up to ${secondsText(wayBack.stoppedMs)}.`]),
    ...(messageCheck === null ? [] : figuresOf(messageCheck, run.refusedOnPurpose)),
    ...(afterRollback === null ? [] : [t`Checked in all, after the rollback: ${checkedText(afterRollback)}.`]),
    ...run.harms.map(({ what }) => t`Deliberate data loss: ${what}`),
    ...ownLogs.map(({ of, group, bytes, kept }) =>
      kept === bytes
        ? t`Your messages: all ${bytes} bytes of the log of ${of} are in the log of the master of ${group}.`
        : t`Your messages: of the ${bytes} bytes of the log of ${of}, the master of ${group} has the first ${kept}${emptied.has(of) ? t`, because this plan starts with empty stores` : ''}.`,
    ),
    ...pending.map((kept) => pendingLine(kept, startsEmpty.has(kept.group))),
    ...conversionsIn(run),
    ...failures,
  ];
  const isGood = run.outcome === 'completed' && run.harms.length + losses.length + weakened.length === 0;
  if (!isGood || run.downtimes.some(({ ended }) => !ended) || (wayBack?.failure ?? null) !== null)
    return { lines, summary, exitCode: 1 };
  if (unproved.length === 0) return { lines, summary, exitCode: 0 };
  const lacking = t`Required checks had no evidence: ${unproved.join(', ')}.`;
  return { lines: [...lines, lacking], summary: [...summary, lacking], exitCode: 2 };
}

/** The violations in the history that no part of the result has. Lost and skipped messages have sentences of their own. */
function unreported(
  { evidence, messageCheck, wayBack }: RehearsalResult,
  reported: readonly { readonly text: string }[],
): Violation[] {
  const hasLoss = [messageCheck, wayBack?.messageCheck ?? null].some((one) => lostCount(one) + (one?.skipped ?? 0) > 0);
  return (evidence?.violations ?? []).filter(
    (one) => !(hasLoss && isLoss(one)) && reported.every(({ text }) => text !== one.text),
  );
}

export function rehearsalOutcomeOf(result: RehearsalResult): RehearsalOutcome {
  const { run, failover } = result;
  const isStopped = run.outcome === 'stopped';
  // Stopping is no failure, even while writes are stopped, but a loss up to that point is one.
  const judged = isStopped ? { ...result, run: { ...run, outcome: 'completed' as const, downtimes: [] } } : result;
  const { exitCode } = rehearsalVerdictOf(judged);
  if (exitCode === 1) return 'failed';
  const { groups: frozen = [], elections = [], disconnected = [] } = failover ?? {};
  // The trial with frozen slaves elects no master, so it expects no writes.
  const replaced = [...elections, ...disconnected.filter((one) => one.lost !== null)];
  if (replaced.some(({ stoppedMs }) => stoppedMs === null)) return 'stalled';
  const trials = [...frozen, ...disconnected];
  if (exitCode === 2 || unfinishedParts(result).length > 0) return 'unfinished';
  if ((result.shownIssues ?? []).length > 0) return 'deviates';
  return trials.some(({ lost }) => lost !== 0) ? 'lossy' : 'passed';
}

/** The parts of a rehearsal that have no result, each with the option that can be the cause. */
export function unfinishedParts({ script, run, failover, wayBack }: RehearsalResult): string[] {
  if (run.outcome === 'stopped') return [t`the steps from ${run.steps.length + 1} on`];
  return [
    failover === null && t`the trial failovers (without --no-failover)`,
    wayBack === null && script.every(({ noReturn }) => noReturn === null) && t`the rollback (without --no-way-back)`,
    failover?.groups.some(({ lost, sent }) => lost === null || sent === 0) &&
      t`the trial with a killed master (a --profile with short timeouts can prevent one)`,
    failover?.disconnected?.some(({ lost }) => lost === null) && t`the trial with a disconnected master`,
  ].filter((part) => typeof part === 'string');
}

/** The messages are not compared between the election and the rollback, so either can have lost them. */
function lateLossText(count: number, { failover }: RehearsalResult): string {
  const messages = translatedCount(count, 'acknowledged message');
  return (failover?.elections ?? []).length === 0
    ? t`The rollback lost ${messages}.`
    : t`The trial election or the rollback lost ${messages}.`;
}

function endOf({ outcome, steps }: PlanResult, total: number): string[] {
  const last = steps.at(-1);
  const where = t`step ${last?.step.number ?? 0} of ${total}`;
  const reason = (last?.reason ?? '').replace(/\.?$/, '.');
  const ends: Readonly<Record<typeof outcome, string[]>> = {
    completed: [],
    stopped: [t`You stopped the rehearsal after ${where}.`],
    refused: [
      t`The rehearsal stopped before ${where}, because the step is unsafe or its preconditions are not met: ${reason}`,
    ],
    failed: [t`The upgrade failed at ${where}: ${reason}`],
  };
  return ends[outcome];
}

function outageOf({ downtimes, steps, refusedOnPurpose }: PlanResult): string[] {
  const noticed = downtimes.filter(({ ms }) => ms >= noticedMs).sort((a, b) => b.ms - a.ms);
  if (noticed.length === 0 && refusedOnPurpose > 0)
    return [t`Writes stopped as planned, for less than ${secondsText(noticedMs)}.`];
  if (noticed.length === 0) return steps.length === 0 ? [] : [t`Writes were never interrupted.`];
  const stopped = noticed.map(({ group, ms, ended }, i) => {
    const again = ended ? '' : t` and did not resume`;
    return t`${group}${i === 0 ? t` stopped` : ''} for ${secondsText(ms)}${again}`;
  });
  return [t`Writes to ${stopped.join(t`, to `)}.`];
}

/** Estimates the write outage when the steps are run by hand, which is longer than in the rehearsal. */
function byHand({ script, run: { downtimes, refusedOnPurpose }, masters }: RehearsalResult): string[] {
  const noticed = new Set(downtimes.flatMap(({ ms, group }) => (ms >= noticedMs ? [group] : [])));
  const stops = outagesOf({ members: [], script }, masters).flatMap(({ group, seconds }) =>
    noticed.has(group) || refusedOnPurpose > 0 ? [seconds] : [],
  );
  const longest = stops.toSorted(([, a], [, b]) => b - a)[0];
  if (longest === undefined || longest[1] === 0) return [];
  return [t`When you run the steps by hand, expect writes to a group to stop for ${durationRangeText(longest)}.`];
}

function wayBackText({ ms, failure, messageCheck }: RollbackResult): string {
  if (failure !== null) return t`The rollback failed: ${failure}`;
  const lost = lostCount(messageCheck);
  const unreadable = messageCheck?.violations.find(isLoss);
  if (lost === 0 && unreadable !== undefined) return t`The rollback failed: ${unreadable.text}`;
  const kept =
    lost === 0
      ? t`no acknowledged message was lost`
      : t`${translatedCount(lost, 'acknowledged message was', 'acknowledged messages were')} lost`;
  return t`Rollback: the original releases and settings were restored in ${secondsText(ms)}, and ${kept}.`;
}

const checkedText = ({ figures, production }: MessageCheck) =>
  translatedCount(figures.acknowledged + (production?.acknowledged ?? 0), 'acknowledged message');

function figuresOf({ figures, repeated, delayed, retries = 0, production }: MessageCheck, onPurpose: number): string[] {
  const { sent, acknowledged, refused, unknown, unknownStored, readable, delivered } = figures;
  const half = sent - acknowledged - refused - unknown;
  const others = [
    half > 0 && t`${half} stored without enough replicas`,
    onPurpose > 0 && t`${onPurpose} refused during planned downtime`,
    refused > onPurpose && t`${refused - onPurpose} refused outside planned downtime`,
    unknown > 0 && t`${unknown} timed out (the broker stored ${unknownStored} of the timed-out messages anyway)`,
  ].filter((text) => text !== false);
  const rest = others.length === 0 ? '' : t` The other ${sent - acknowledged} ended as follows: ${others.join(', ')}.`;
  const duplicates = repeated === 0 ? t`without duplicates` : t`including ${translatedCount(repeated, 'duplicate')}`;
  const reasons = [
    half > 0 &&
      t`"Stored without enough replicas" means that the master stored the message, but returned SLAVE_NOT_AVAILABLE or a flush timeout. A synchronous master does that while its slave is stopped, so expect it in production too. In a rehearsal, it also happens in the first seconds, until the slave has connected.`,
    unknown > 0 &&
      t`"Timed out" means that the send got no response, for example because its broker stopped. A producer that retries such a send can create a duplicate.`,
  ].filter((reason) => reason !== false);
  const stored = readable > acknowledged ? t`, including some that were not acknowledged` : '';
  return [
    t`Of ${sent} messages sent, ${acknowledged} were acknowledged.${rest}`,
    ...reasons,
    t`The brokers stored ${readable} of the ${sent} messages${stored}. Consumers received ${delivered}, ${duplicates}.`,
    ...(typeof delayed === 'number'
      ? [
          t`${translatedCount(delayed, 'delayed message')} and ${translatedCount(retries, 'retry', 'retries')} were acknowledged as well, and checked when due.`,
        ]
      : []),
    ...(typeof delayed === 'string' ? [t`No delayed messages were sent, because ${delayed}.`] : []),
    ...(production === undefined
      ? []
      : [
          t`${production.acknowledged} messages of the production workload were acknowledged as well, and checked.`,
          ...choiceNotes(production),
        ]),
  ];
}

/**
 * Describes what became of a group's pending messages: those awaiting a transaction's producer, a timer or a POP
 * consumer.
 */
function pendingLine({ group, waited, isRetired, ...kept }: PendingOutcome, startsEmpty: boolean): string {
  const { delivered, repeated, waiting, givenUp, overdue, lost } = kept;
  const ends = [
    t`delivered: ${delivered}${repeated === 0 ? '' : t`, of which ${repeated} more than once`}`,
    t`still waiting: ${waiting}${isRetired && waiting > 0 ? t`, in a group that no longer runs: deliver them before you retire it` : ''}`,
    ...(givenUp === 0 ? [] : [t`abandoned because no producer answered: ${givenUp}`]),
    ...(overdue === 0 ? [] : [t`due and not delivered: ${overdue}`]),
    ...(lost === 0 ? [] : [t`lost: ${lost}${startsEmpty ? t`, because this plan starts with empty stores` : ''}`]),
  ];
  return t`Pending messages in the store of ${group}: ${waited}; ${ends.join('; ')}.`;
}

function conversionsIn({ steps }: PlanResult): string[] {
  return steps.flatMap(({ step, outcome, verified }) =>
    verified === undefined || outcome !== 'held'
      ? []
      : t`Conversion of ${step.groups.join(', ')} verified: ${verified}.`,
  );
}

/** Returns the names of the brokers whose store was cleared and not refilled by a copy. */
function emptiedIn({ steps }: PlanResult): ReadonlySet<string> {
  const emptied = new Set<string>();
  for (const { step } of steps)
    for (const { name } of step.members)
      if (step.effects.store === 'empties') emptied.add(name);
      else if (step.effects.store === 'copies') emptied.delete(name);
  return emptied;
}
