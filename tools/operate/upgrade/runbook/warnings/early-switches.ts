import { t } from '../../../../base/text/language.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { listText } from '../../../../base/text/list.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { stepsOnMember } from '../../plan/steps-on.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { confIdOf } from '../../site/shared-conf.ts';

/**
 * Returns a decision for the operator if one line sets the release of several servers. Changing it for the first server
 * also affects the others, so an unplanned restart would upgrade them out of order.
 */
export function earlySwitchDecisions({ members, script, serverOf }: PlannedFiles): string[] {
  const memberOf = new Map(members.map((member) => [serverOf(member), member]));
  const switchOf = (member: SiteMember) =>
    stepsOnMember(script, member).find(({ states }) => states.after(member).isSwitched)?.number ?? Infinity;
  const early = members.flatMap((member) => {
    const others = (platformOfMember(member)?.switchedWith ?? []).flatMap((server) => memberOf.get(server) ?? []);
    const [first] = others.toSorted((a, b) => switchOf(a) - switchOf(b));
    if (member.role !== 'broker' || first === undefined || switchOf(first) >= switchOf(member)) return [];
    const sharesConf = confIdOf(serverOf(first)!) === confIdOf(serverOf(member)!);
    return [{ first, member, keys: sharesConf ? [] : keysLackingAt(switchOf(first), stepsOnMember(script, member)) }];
  });
  return [...Map.groupBy(early, ({ first }) => first)].map(([first, switchedEarly]) => {
    const names = listText(switchedEarly.map(({ member }) => member.name));
    const keys = [...new Set(switchedEarly.flatMap((entry) => entry.keys))];
    const without = keys.length === 0 ? '' : t`, and without the settings that the steps add (${listText(keys)})`;
    const remedy =
      serverOf(first)!.container?.workload.pods === undefined
        ? t`Name the release separately for each server and rehearse again`
        : t`Pause node maintenance and autoscaling during the upgrade`;
    return t`Can you rule out an unplanned restart of ${names}? From the switch of ${first.name} on, it would start the new release out of order${without}. ${remedy}, or accept the risk.`;
  });
}

/** Returns the keys that a server's steps set, but that do not have their final value yet when step `number` begins. */
function keysLackingAt(number: number, steps: readonly ScriptStep[]): string[] {
  const present = settingsSetBy(steps.filter((step) => step.number < number));
  return [...settingsSetBy(steps)].flatMap(([key, value]) => (present.get(key) === value ? [] : key));
}

const settingsSetBy = (steps: readonly ScriptStep[]) =>
  new Map(steps.flatMap(({ effects }) => Object.entries(effects.setKeys ?? {})));
