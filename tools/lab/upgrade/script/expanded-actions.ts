// Turns an action whose effect depends on each server's settings into the plain actions that its servers need.
import { SetupError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { PlanAction, VerbArguments } from '../action.ts';
import type { SiteMember } from '../site.ts';
import type { PlannedState } from '../state/planned-state.ts';
import { keysToRestore } from '../verbs/setting-verbs.ts';
import { effectsOf, verbs } from '../verbs/verbs.ts';

/**
 * Expands an action into steps: none if it has no members, and for `keep synchronous` and `configure` one per distinct
 * set of missing settings. A NameServer that embeds a standalone controller also gets that controller's settings.
 */
export function expandAction(
  action: PlanAction,
  members: readonly SiteMember[],
  state: PlannedState,
): { readonly action: PlanAction; readonly members: readonly SiteMember[] }[] {
  if (members.length === 0) return [];
  const verb = verbs[action.verb];
  if (verb.isForBrokers && members.some(({ group }) => group === null))
    throw new SetupError(`"${action.verb}" applies only to brokers.`);
  if (verb.effects.waits === 'for time') return [{ action, members: members.slice(0, 1) }];
  const { setKeys } = effectsOf(action);
  if (isSettingTrue(setKeys?.enableControllerInNamesrv)) {
    const bySettings = Map.groupBy(members, (member) => member.incomingControllerSettings);
    return Array.from(bySettings, ([incoming, same]) => ({
      action: { verb: 'set', of: { ...incoming, ...setKeys } },
      members: same,
    }));
  }
  if (verb.missingSettings === undefined) return [{ action, members }];
  const missing = members
    .map((member) => ({
      member,
      settings: verb.missingSettings!(member, action.of, state),
    }))
    .filter(({ settings }) => Object.keys(settings).length > 0);
  return [...Map.groupBy(missing, ({ settings }) => JSON.stringify(settings)).values()].map((same) => ({
    action: { verb: 'set', of: same[0]!.settings },
    members: same.map(({ member }) => member),
  }));
}

/** Expands a `restore` into the steps that remove the keys that a server did not have at first, and set the others. */
export function expandRestore(
  action: PlanAction,
  members: readonly SiteMember[],
  state: PlannedState,
): ReturnType<typeof expandAction> {
  const actionsOf = (member: SiteMember): PlanAction[] => {
    const settings = member.earlierSettings ?? state.initialOf(member).settings;
    const keys = keysToRestore(action.of as VerbArguments['restore'], state.of(member).settings, settings);
    const { removed = [], kept = [] } = Object.groupBy(keys, (key) => (key in settings ? 'kept' : 'removed'));
    const values = Object.fromEntries(kept.map((key) => [key, settings[key]!]));
    return [
      ...(removed.length === 0 ? [] : [{ verb: 'unset', of: removed } as const]),
      ...(kept.length === 0 ? [] : [{ verb: 'set', of: values } as const]),
    ];
  };
  const needed = members.flatMap((member) => actionsOf(member).map((its) => ({ action: its, member })));
  return Array.from(Map.groupBy(needed, (entry) => JSON.stringify(entry.action)).values(), (same) => ({
    action: same[0]!.action,
    members: same.map(({ member }) => member),
  }));
}
