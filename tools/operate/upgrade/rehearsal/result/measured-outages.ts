import { t } from '../../../../base/text/language.ts';
import { secondsText } from '../../../../base/text/units.ts';
import type { WriteGap } from '../../../../lab/upgrade/load/write-gaps.ts';
import type { PlanResult } from '../../../../lab/upgrade/run/plan-result.ts';
import { startsElection } from '../../../../lab/upgrade/script/planned-stops.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { outagesOf, rollbackDowntimeOf, stepRange } from '../../runbook/outages.ts';
import type { RehearsalResult } from '../rehearsal.ts';
import { effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';
import { distinctByJson } from '../../../../lab/upgrade/instructions/instruction.ts';

/**
 * A measured period in which a group acknowledged no messages, and whether the runbook announces it. These fields
 * appear in the JSON output.
 */
export interface MeasuredOutage {
  readonly group: string;
  readonly ms: number;
  /** The numbers of the steps that were run or undone during the outage, in the order in which that happened. */
  readonly steps: readonly number[];
  readonly isRollback: boolean;
  readonly isAnnounced: boolean;
}

/** A gap begins with the last acknowledgement, which can be this long before the step that causes it. */
const leadMs = 1_000;
/** The runbook says that clients need this long to refresh their routes. */
const routesMs = 30_000;
/** The runbook says that writes resume this long after a master has stopped. */
const electionMs = 60_000;

export function measuredOutages({
  script,
  masters,
  run,
  wayBack,
}: Pick<RehearsalResult, 'script' | 'masters' | 'wayBack'> & {
  readonly run: Pick<PlanResult, 'gaps'>;
}): MeasuredOutage[] {
  const outages = outagesOf({ members: [], script }, masters);
  const compare = ({ group, ms, steps }: WriteGap, isRollback: boolean): MeasuredOutage => {
    const announces = ({ number }: { readonly number: number }) =>
      outages.some(
        (outage) => outage.group === group && outage.stops <= number && number <= (outage.resumes ?? Infinity),
      ) || announcesPause(script[number - 1]!, group, isRollback);
    const first = steps.findIndex(announces);
    const unannouncedMs = (some: typeof steps) => some.reduce((sum, step) => sum + (announces(step) ? 0 : step.ms), 0);
    const isElection = !isRollback && steps.some(({ number }) => startsElection(script[number - 1]!, masters));
    const isAnnounced =
      first !== -1 &&
      unannouncedMs(steps.slice(0, first)) <= leadMs &&
      unannouncedMs(steps) <= (isElection ? electionMs : routesMs);
    return {
      group,
      ms,
      steps: steps.slice(isAnnounced ? first : 0).map(({ number }) => number),
      isRollback,
      isAnnounced,
    };
  };
  return [
    ...withoutSkips(run.gaps).map((gap) => compare(gap, false)),
    ...withoutSkips(wayBack?.gaps).map((gap) => compare(gap, true)),
  ];
}

const withoutSkips = (gaps: readonly WriteGap[] = []) => gaps.filter(({ isSkipped }) => !isSkipped);

/**
 * Returns a note about the groups that producers stopped sending to for a while, although those groups accepted writes.
 */
export function skippedGroupLines(gaps: readonly WriteGap[] = []): string[] {
  const [longest] = gaps.filter(({ isSkipped }) => isSkipped).toSorted((a, b) => b.ms - a.ms);
  if (longest === undefined) return [];
  const groups = distinctByJson(gaps.flatMap(({ group, isSkipped }) => (isSkipped ? group : []))).join(', ');
  const steps = stepRange(longest.steps[0]!.number, longest.steps.at(-1)!.number);
  return [
    t`Producers skipped ${groups} for up to ${secondsText(longest.ms)}, during step ${steps}. No send failed or waited, so that is no outage. A producer of ordered messages chooses among fewer queues meanwhile, so messages with one key can be consumed out of order.`,
  ];
}

function announcesPause(step: ScriptStep, group: string, isRollback: boolean): boolean {
  if (!isRollback) return step.pauses?.includes(group) ?? false;
  const suspends = step.rollback?.tasks.some(({ action }) => effectsOf(action).writes === 'suspends') ?? false;
  return step.groups.includes(group) && (suspends || rollbackDowntimeOf(step).begins !== null);
}

export function unannouncedOutageMessages(measured: readonly MeasuredOutage[]): string[] {
  return measured.flatMap(({ group, ms, steps, isRollback, isAnnounced }) => {
    const numbers = stepRange(steps[0]!, steps.at(-1)!);
    const where = isRollback ? t`the rollback of step ${numbers}` : t`step ${numbers}`;
    return isAnnounced
      ? []
      : t`Find out why writes to ${group} stopped for ${secondsText(ms)} during ${where}, which the runbook does not announce.`;
  });
}
