import type { Masters, ScriptStep } from '../../../lab/upgrade/script.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import { durationRangeText, manualOutageSeconds } from './manual-duration.ts';
import { stopsWrites } from '../../../lab/upgrade/planned-stops.ts';

/** A period in which a group accepts no writes. */
export interface Outage {
  readonly group: string;
  /** The numbers of the steps at which writes stop and resume. `resumes` is null if the plan retires the group. */
  readonly stops: number;
  readonly resumes: number | null;
  /** The step that stops the group's last running replica; null if one keeps running. */
  readonly readsStop: number | null;
  /** The minimum and maximum duration when an operator follows the runbook by hand. */
  readonly seconds: readonly [number, number];
}

/** The first outage of each group. */
export function outagesOf({ members, script }: Pick<PlannedFiles, 'members' | 'script'>, masters: Masters): Outage[] {
  const replicas = Map.groupBy(members, ({ group }) => group);
  const visits = script.flatMap((step) => step.groups.map((group) => ({ group, step })));
  return [...Map.groupBy(visits, ({ group }) => group)].flatMap(([group, own]) => {
    const steps = own.map(({ step }) => step);
    const isStop = (step: ScriptStep) => stopsWrites(step, masters);
    const stop = steps.find(isStop);
    if (stop === undefined) return [];
    const resume = steps.find(({ number, after }) => number > stop.number && after.includes('acknowledged'));
    const running = new Set(replicas.get(group));
    const dark = steps.find(({ action, members: its }) => {
      for (const member of its.filter((one) => one.group === group))
        if (action.verb === 'stop') running.delete(member);
        else if (action.verb === 'start') running.add(member);
      return running.size === 0;
    });
    const seconds = manualOutageSeconds(steps, group, isStop);
    return [{ group, stops: stop.number, resumes: resume?.number ?? null, readsStop: dark?.number ?? null, seconds }];
  });
}

export function outageText({ group, stops, resumes, readsStop, seconds }: Outage): string {
  const reads = readsStop === null ? '' : ` Reads stop at step ${readsStop}.`;
  if (resumes === null) return `${group}: writes stop at step ${stops}, and no step resumes them.${reads}`;
  return `${group}: writes stop at step ${stops} and resume at step ${resumes}. Expect ${durationRangeText(seconds)}.${reads}`;
}
