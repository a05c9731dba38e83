import { isOn } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import type { Condition } from '../conditions/condition.ts';
import type { PlannedState } from '../planned-state.ts';
import type { SiteMember } from '../site.ts';
import type { OrderRule } from './order-rule.ts';

const needingMaster: ReadonlySet<Condition> = new Set([
  'online',
  'acknowledged',
  'not written',
  'nothing pending',
  'drained',
  'offsets copied',
  'elected',
  'master elected',
  'in the SyncStateSet',
]);
const needingNoWrites: ReadonlySet<Condition> = new Set([
  'writes forbidden',
  'routes refreshed',
  'not written',
  'nothing pending',
  'drained',
  'aligned',
]);
const needingControllers: ReadonlySet<Condition> = new Set(['elected', 'master elected', 'in the SyncStateSet']);
const needingProcess: ReadonlySet<Condition> = new Set(['serves', 'in the SyncStateSet', 'queues built']);

export function endlessWait(conditions: readonly Condition[]): OrderRule {
  return {
    id: 'endless-wait',
    about: 'A step waits for, or requires, something that cannot be true at that point.',
    check(member, { state, groups }) {
      for (const condition of conditions) {
        const own = member.group === null ? groups : [member.group];
        const reason =
          obstacleOn(member, condition, state) ?? own.map((group) => obstacleIn(group, condition, state)).find(Boolean);
        if (reason)
          return {
            harm: t`The procedure is stuck here: it needs "${condition}", but ${reason}.`,
            remedy: t`Move this step, or add the step that is missing before it.`,
            ...(condition === 'aligned' && {
              provocation: { kind: 'late message', group: own[0]!, step: state.group(own[0]!).lastAppend },
            }),
          };
      }
      return null;
    },
  };
}

function obstacleOn(member: SiteMember, condition: Condition, state: PlannedState): string | null {
  if (condition === 'stopped' && state.runs(member)) return t`${member.name} is running`;
  if (condition === 'no learner' && isOn(state.of(member).settings.asyncLearner))
    return t`${member.name} has asyncLearner=true`;
  if (needingProcess.has(condition) && !state.runs(member)) return t`${member.name} is not running`;
  if ((condition === 'led' || needingControllers.has(condition)) && !state.canElect) return t`too few controllers run`;
  return null;
}

function obstacleIn(group: string, condition: Condition, state: PlannedState): string | null {
  if (needingMaster.has(condition) && !state.hasMaster(group)) return t`${group} has no master`;
  if (needingNoWrites.has(condition) && state.isOpen(group)) return t`${group} still accepts writes`;
  if (condition === 'acknowledged' && !state.isOpen(group)) return t`${group} accepts no writes`;
  if (needingControllers.has(condition) && state.modeOf(state.group(group).master) !== 'elected')
    return t`${group} is not in controller mode`;
  if (condition === 'nothing pending' && state.isFrozen(state.group(group).master))
    return t`a frozen master delivers nothing`;
  if (condition !== 'aligned') return null;
  const isStuck = (one: SiteMember) =>
    !one.joins &&
    !state.isAligned(one) &&
    state.of(state.group(group).master).store !== 'empty' &&
    !(state.runs(one) && state.hasMaster(group));
  const behind = state.site.replicas(group).find(isStuck);
  return behind === undefined ? null : t`${behind.name} may be behind, and no longer replicates`;
}
