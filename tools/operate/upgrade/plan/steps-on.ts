import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';

const indexes = new WeakMap<readonly ScriptStep[], ReadonlyMap<SiteMember, readonly ScriptStep[]>>();

/**
 * Returns the steps that act on a member, in order. Each script is indexed once, so that asking for all members takes
 * linear time.
 */
export function stepsOnMember(script: readonly ScriptStep[], member: SiteMember): readonly ScriptStep[] {
  if (!indexes.has(script)) {
    const index = new Map<SiteMember, ScriptStep[]>();
    for (const step of script)
      for (const member of step.members) index.set(member, [...(index.get(member) ?? []), step]);
    indexes.set(script, index);
  }
  return indexes.get(script)!.get(member) ?? [];
}

export function isUpgraded(script: readonly ScriptStep[], member: SiteMember): boolean {
  return stepsOnMember(script, member).some(({ effects }) => effects.release === 'to');
}

/** Whether the member's host has the new release's programs, from this plan or from the upgrade that it undoes. */
export function hasNewRelease(script: readonly ScriptStep[], member: SiteMember): boolean {
  return member.earlierSettings !== undefined || isUpgraded(script, member);
}

/** Like `isUpgraded`, but false if a later step downgrades the member. */
export function endsUpgraded(script: readonly ScriptStep[], member: SiteMember): boolean {
  return isUpgraded(script, member) && script.at(-1)!.states.after(member).isSwitched;
}

/** Whether the plan undoes an earlier upgrade of the member. */
export function endsDowngraded(script: readonly ScriptStep[], member: SiteMember): boolean {
  return script[0]?.states.before(member).isSwitched === true && !script.at(-1)!.states.after(member).isSwitched;
}

/** Whether a member runs after the last step. */
export function runsAtEnd(script: readonly ScriptStep[], member: SiteMember): boolean {
  const last = script.at(-1);
  return last === undefined ? !member.joins : last.states.after(member).process !== null;
}
