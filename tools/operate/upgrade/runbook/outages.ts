import { t } from '../../../base/text/language.ts';
import type { InitialMasters, ScriptStep } from '../../../lab/upgrade/script/script.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { durationRangeText, manualOutageSeconds } from './manual-duration.ts';
import { resumesWrites, stopsWrites } from '../../../lab/upgrade/script/planned-stops.ts';
import { effectsOf } from '../../../lab/upgrade/verbs/verbs.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

/** A period in which a group accepts no writes. */
export interface Outage {
  readonly group: string;
  /** The numbers of the steps at which writes stop and resume. `resumes` is null if the plan retires the group. */
  readonly stops: number;
  readonly resumes: number | null;
  /** The step that stops the group's last running replica; null if one keeps running. */
  readonly readsStop: number | null;
  /** True if the master still stores the messages throughout the outage, but responds with SLAVE_NOT_AVAILABLE. */
  readonly isUnconfirmed?: boolean;
  /** The minimum and maximum duration when an operator follows the runbook by hand. */
  readonly seconds: readonly [number, number];
}

/** The outages of each group, in the order of the steps. */
export function outagesOf(
  { members, script }: Pick<PlannedFiles, 'members' | 'script'>,
  masters: InitialMasters,
): Outage[] {
  const replicas = Map.groupBy(members, ({ group }) => group);
  const visits = script.flatMap((step) => step.groups.map((group) => ({ group, step })));
  const isStop = (step: ScriptStep) => stopsWrites(step, masters);
  const outages = [...Map.groupBy(visits, ({ group }) => group)].flatMap(([group, ofGroup]) => {
    const steps = ofGroup.map(({ step }) => step);
    const isStopped = ({ states }: ScriptStep) =>
      (replicas.get(group) ?? []).every((replica) => states.after(replica).process === null);
    return periodsIn(steps, isStop, (step) => resumesWrites(step, group)).map(({ during, isEnded }) => ({
      group,
      stops: during[0]!.number,
      resumes: isEnded ? during.at(-1)!.number : null,
      readsStop: during.find(isStopped)?.number ?? null,
      isUnconfirmed:
        during[0]!.sends?.get(group) === 'unconfirmed' && during.every(({ sends }) => sends?.get(group) !== 'refused'),
      seconds: manualOutageSeconds(during, group, isStop),
    }));
  });
  return outages.toSorted((a, b) => a.stops - b.stops);
}

/** Returns each run of consecutive steps from a step that `begins` a period to the next step that `ends` it. */
function periodsIn(
  steps: readonly ScriptStep[],
  begins: (step: ScriptStep) => boolean,
  ends: (step: ScriptStep) => boolean,
): { during: ScriptStep[]; isEnded: boolean }[] {
  const periods: { during: ScriptStep[]; isEnded: boolean }[] = [];
  for (const step of steps) {
    const current = periods.at(-1);
    if (current?.isEnded === false) {
      current.during.push(step);
      current.isEnded = ends(step);
    } else if (begins(step)) periods.push({ during: [step], isEnded: false });
  }
  return periods;
}

/**
 * Whether there is a step during which all groups are in an outage at once.
 * @param groups the number of groups in the cluster
 */
export function areAllGroupsDownAtOnce(outages: readonly Outage[], groups: number): boolean {
  const changes = outages.flatMap(({ stops, resumes }) => [
    { number: stops, change: 1 },
    { number: resumes ?? Number.MAX_SAFE_INTEGER, change: -1 },
  ]);
  let closed = 0;
  return changes.toSorted((a, b) => a.number - b.number).some(({ change }) => (closed += change) === groups);
}

/**
 * Describes the downtime of the whole upgrade in one or two sentences.
 * @param outages must not be empty
 */
export function outageSummary(outages: readonly Outage[]): string {
  const [longest] = outages.filter(({ resumes }) => resumes !== null).toSorted((a, b) => b.seconds[1] - a.seconds[1]);
  if (outages.length === 1 || longest === undefined) return outageText(outages[0]!);
  return t`Writes to a group stop ${outages.length} times, first at step ${outages[0]!.stops}. Expect ${durationRangeText(longest.seconds)} for the longest stop.`;
}

/**
 * Returns a sentence about the steps at which writes can pause outside the outages, if there are any. Steps with the
 * verb `hit` are ignored, because their faults are injected only in a rehearsal.
 */
export function pauseSummary({
  steps,
  outages,
}: {
  readonly steps: readonly Pick<ScriptStep, 'number' | 'pauses' | 'effects'>[];
  readonly outages: readonly Outage[];
}): string[] {
  const stopping = new Set(outages.map(({ stops }) => stops));
  const pausing = steps.filter(
    ({ number, effects, pauses = [] }) => pauses.length > 0 && effects.fault === undefined && !stopping.has(number),
  );
  if (pausing.length === 0) return [];
  const first = pausing[0]!.number;
  const where =
    pausing.length === 1
      ? t`Writes can pause at step ${first}.`
      : t`Writes can pause at ${pausing.length} steps, first at step ${first}.`;
  return [t`${where} They resume by themselves, usually within a minute.`];
}

/** What the rollback of a step does to writes: the notices before and after its instructions. */
export interface RollbackDowntime {
  readonly begins: string | null;
  readonly ends: string | null;
}

export function rollbackDowntimeOf({
  opens = [],
  closes = [],
  rollback,
  members,
  groups,
}: ScriptStep): RollbackDowntime {
  const [stopped] = members;
  const isElected = members.every(({ role, settings = {} }) => role === 'broker' && roleModeOf(settings) !== 'fixed');
  const mayFailOver =
    isElected && rollback !== null && effectsOf(rollback.action).process === 'stops' && members.length === 1;
  const pause = t`If ${stopped?.labels.name} is the master of ${groups.join(', ')}, writes pause until another replica has taken over. A master that waits for it as a slave pauses too.`;
  const begins = t`Downtime begins: writes to ${opens.join(', ')} stop with this entry.`;
  return {
    begins: opens.length > 0 ? begins : mayFailOver ? pause : null,
    ends: closes.length === 0 ? null : t`Downtime ends: ${closes.join(', ')} accepts writes again after this entry.`,
  };
}

export function outageText({ group, stops, resumes, readsStop, seconds, isUnconfirmed }: Outage): string {
  const reads = readsStop === null ? '' : t` Reads stop at step ${readsStop}.`;
  if (resumes === null) return t`${group}: writes stop at step ${stops}, and no step resumes them.${reads}`;
  if (isUnconfirmed)
    return t`${group}: sends return SLAVE_NOT_AVAILABLE from step ${stops} to step ${resumes}. Expect ${durationRangeText(seconds)}.`;
  return t`${group}: writes stop at step ${stops} and resume at step ${resumes}. Expect ${durationRangeText(seconds)}.${reads}`;
}

export const stepRange = (first: number, last: number) => (first === last ? String(first) : `${first}–${last}`);
