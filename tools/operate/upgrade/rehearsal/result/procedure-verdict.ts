import { t, translated, translatedCount } from '../../../../base/text/language.ts';
import { secondsText } from '../../../../base/text/units.ts';
import { isLoss } from '../../../../lab/judge/checks.ts';
import { minWriteGapMs } from '../../../../lab/upgrade/load/write-gaps.ts';
import type { PlanResult } from '../../../../lab/upgrade/run/plan-result.ts';
import { workloadChoiceNotes } from '../../../../lab/traffic/workload/choose-parts.ts';
import { knownIssues } from '../../../../model/known-issues/known-issue.ts';
import type { PendingMessageOutcome } from '../../stores/pending-outcome.ts';
import { outagesOf } from '../../runbook/outages.ts';
import { durationRangeText } from '../../runbook/manual-duration.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import type { RollbackResult } from '../rollback.ts';
import { lostCount, type MessageCheck } from '../../../../lab/upgrade/load/message-check.ts';
import type { Violation } from '../../../../lab/judge/history/ledger.ts';
import type { Downtime } from '../../../../lab/upgrade/load/load.ts';
import { comparedCostsOf } from '../../guarantees/failure-findings.ts';
import { tallyOf } from './step-messages.ts';
import { skippedGroupLines } from './measured-outages.ts';

/** The verdict on the upgrade's steps and their rollback. The trial failovers cannot make it fail. */
export interface ProcedureVerdict {
  readonly hasFailed: boolean;
  readonly answer: string;
  /** The lines that say what was checked, and every line about a loss or a failure. */
  readonly summary: readonly string[];
  /** The lines of the detailed report: the losses and failures, together with all figures. */
  readonly details: readonly string[];
  /** The lines that say how the procedure has failed. Empty if it has not. */
  readonly problems: readonly string[];
}

export function procedureVerdictOf(result: RehearsalResult): ProcedureVerdict {
  const { script, run, messageCheck, ownLogs, pending, wayBack } = result;
  const emptied = emptiedIn(run);
  const afterRollback = wayBack?.messageCheck ?? null;
  const broken = brokenChecks(result);
  const startsEmpty = new Set(ownLogs.flatMap(({ of, group }) => (emptied.has(of) ? [group] : [])));
  const skipped = Math.max(messageCheck?.skipped ?? 0, afterRollback?.skipped ?? 0);
  const cut = ownLogs.filter(({ kept, bytes, of }) => kept < bytes && !emptied.has(of));
  const missing = pending.filter(({ overdue, lost, group }) => overdue + lost > 0 && !startsEmpty.has(group));
  const losses = [
    lostCount(messageCheck) > 0 &&
      t`${translatedCount(lostCount(messageCheck), 'acknowledged message was', 'acknowledged messages were')} lost.`,
    skipped > 0 && t`Consumers did not receive ${translatedCount(skipped, 'stored message')}.`,
    lostCount(afterRollback) > 0 && lateLossText(lostCount(afterRollback), result),
    cut.length > 0 && t`Messages from your stores were lost: ${cut.map(({ of }) => of).join(', ')}.`,
    missing.length > 0 &&
      t`Pending messages from your stores were not delivered: ${missing.map(({ group }) => group).join(', ')}.`,
    broken.length > 0 && t`${translatedCount(broken.length, 'check', 'checks')} failed: see below.`,
  ].filter((text) => text !== false);
  const hasTrialLoss =
    (result.failover?.groups ?? []).some(({ lost }) => lost !== 0) ||
    comparedCostsOf(result.failures).some(({ after }) => after.loss !== 'no');
  const nothingLost = hasTrialLoss ? t`The steps lost no acknowledged message.` : t`No acknowledged message was lost.`;
  const unharmed = messageCheck === null ? [] : [nothingLost];
  const answer = [...endOf(run, script.length), ...(losses.length > 0 ? losses : unharmed), ...outageOf(run)].join(' ');
  const failures = [
    ...broken.map(({ check, text }) => t`Failed check ${check}: ${text}`),
    ...knownIssues()
      .filter(({ id }) => result.shownIssues?.includes(id))
      .map(({ id, title }) => `${t`A check failed through the known issue ${id}.`} ${translated(title)}`),
  ];
  const checked = afterRollback ?? messageCheck;
  const rollback = wayBack === null ? [] : [wayBackText(wayBack)];
  const harms = run.harms.map(({ what }) => t`Deliberate data loss: ${what}`);
  const skips = skippedGroupLines(run.gaps);
  const summary = [
    ...(checked === null ? [] : [t`Checked: ${checkedText(checked)}.`]),
    ...skips,
    ...rollback,
    ...harms,
    ...failures,
  ];
  const details = [
    ...(run.outcome === 'completed' ? [t`All ${script.length} steps succeeded.`] : []),
    ...byHand(result),
    ...skips,
    ...rollback,
    ...(wayBack?.stoppedMs === undefined
      ? []
      : [t`During the rollback, writes to a group stopped for up to ${secondsText(wayBack.stoppedMs)}.`]),
    ...(messageCheck === null ? [] : figuresOf(messageCheck, run.refusedOnPurpose)),
    ...(afterRollback === null ? [] : [t`Checked in all, after the rollback: ${checkedText(afterRollback)}.`]),
    ...harms,
    ...ownLogs.map(({ of, group, bytes, kept }) =>
      kept === bytes
        ? t`Your messages: all ${bytes} bytes of the log of ${of} are in the log of the master of ${group}.`
        : t`Your messages: of the ${bytes} bytes of the log of ${of}, the master of ${group} has the first ${kept}${emptied.has(of) ? t`, because this plan starts with empty stores` : ''}.`,
    ),
    ...pending.map((kept) => pendingLine(kept, startsEmpty.has(kept.group))),
    ...conversionsIn(run),
    ...failures,
  ];
  const isComplete = run.outcome === 'completed' && run.downtimes.every(({ ended }) => ended);
  const hasFailed = !isComplete || run.harms.length + losses.length > 0 || (wayBack?.failure ?? null) !== null;
  const isBackUnharmed = wayBack?.failure === null && !afterRollback?.violations.some(isLoss);
  const problems = hasFailed ? [answer, ...(isBackUnharmed ? [] : rollback), ...harms, ...failures] : [];
  return { hasFailed, answer, summary, details, problems };
}

function brokenChecks(result: RehearsalResult): { readonly check: string; readonly text: string }[] {
  const { messageCheck, wayBack } = result;
  const afterRollback = wayBack?.messageCheck?.violations ?? [];
  const ofChecks = [
    ...(messageCheck?.violations ?? []),
    ...afterRollback.map(({ check, text }) => ({ check: t`${check}, after the rollback`, text })),
  ];
  return [...ofChecks, ...unreported(result, ofChecks)];
}

/**
 * Returns the violations in the recorded history that no other part of the result reports. Lost and skipped messages
 * are left out, because they are reported in separate sentences.
 */
function unreported(
  { evidence, messageCheck, wayBack }: RehearsalResult,
  reported: readonly { readonly text: string }[],
): Violation[] {
  const hasLoss = [messageCheck, wayBack?.messageCheck ?? null].some(
    (check) => lostCount(check) + (check?.skipped ?? 0) > 0,
  );
  return (evidence?.violations ?? []).filter(
    (violation) => !(hasLoss && isLoss(violation)) && reported.every(({ text }) => text !== violation.text),
  );
}

/**
 * Describes a message loss that was found after the rollback. If there was a trial election, either it or the rollback
 * can be the cause, because the messages are not compared between the two.
 */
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

/**
 * Returns each group's longest period without acknowledgements, excluding periods in which producers merely skipped the
 * group.
 */
function longestOutages({ downtimes, gaps = [] }: PlanResult): Downtime[] {
  return downtimes.map((downtime) => {
    const ofGroup = gaps.filter(({ group }) => group === downtime.group);
    if (!downtime.ended || !ofGroup.some(({ isSkipped }) => isSkipped)) return downtime;
    return { ...downtime, ms: Math.max(0, ...ofGroup.flatMap(({ ms, isSkipped }) => (isSkipped ? [] : ms))) };
  });
}

function outageOf(run: PlanResult): string[] {
  const { steps, refusedOnPurpose } = run;
  const noticed = longestOutages(run)
    .filter(({ ms }) => ms >= minWriteGapMs)
    .sort((a, b) => b.ms - a.ms);
  if (noticed.length === 0 && refusedOnPurpose > 0)
    return [t`Writes stopped as planned, for less than ${secondsText(minWriteGapMs)}.`];
  if (noticed.length === 0) return steps.length === 0 ? [] : [t`Writes were never interrupted.`];
  const stopped = noticed.map(({ group, ms, ended }, i) => {
    const again = ended ? '' : t` and did not resume`;
    return t`${group}${i === 0 ? t` stopped` : ''} for ${secondsText(ms)}${again}`;
  });
  return [t`Writes to ${stopped.join(t`, to `)}.`];
}

/** Estimates the write outage when the steps are run by hand, which is longer than in the rehearsal. */
function byHand({ script, run: { downtimes, refusedOnPurpose }, masters }: RehearsalResult): string[] {
  const noticed = new Set(downtimes.flatMap(({ ms, group }) => (ms >= minWriteGapMs ? [group] : [])));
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

const checkedText = (check: MessageCheck) => translatedCount(tallyOf(check).acknowledged, 'acknowledged message');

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
          ...workloadChoiceNotes(production),
        ]),
  ];
}

/**
 * Describes what became of a group's pending messages: those awaiting a transaction's producer, a timer or a POP
 * consumer.
 */
function pendingLine({ group, waited, isRetired, ...kept }: PendingMessageOutcome, startsEmpty: boolean): string {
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
