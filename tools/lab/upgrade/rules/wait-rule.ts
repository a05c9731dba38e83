import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import type { Condition } from '../conditions/condition.ts';
import type { PlannedState } from '../state/planned-state.ts';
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

export function endlessWaitRule(conditions: readonly Condition[]): OrderRule {
  return {
    id: 'endless-wait',
    about: 'A step waits for, or requires, something that cannot be true at that point.',
    check(member, { state, groups }) {
      for (const condition of conditions) {
        const concerned = member.group === null ? groups : [member.group];
        const obstacle =
          obstacleOn(member, condition, state) ??
          concerned.map((group) => obstacleIn(group, condition, state)).find(Boolean);
        if (obstacle)
          return {
            harm: t`The procedure is stuck here: it needs "${condition}", but ${obstacle.reason}.`,
            remedy: obstacle.remedy,
            ...(condition === 'aligned' && {
              provocation: { kind: 'late message', group: concerned[0]!, step: state.group(concerned[0]!).lastAppend },
            }),
          };
      }
      return null;
    },
  };
}

interface Obstacle {
  readonly reason: string;
  readonly remedy: string;
}

function obstacleOn(member: SiteMember, condition: Condition, state: PlannedState): Obstacle | null {
  if (condition === 'stopped' && state.runs(member))
    return { reason: t`${member.name} is running`, remedy: t`Stop ${member.name} before this step.` };
  if (condition === 'no learner' && isSettingTrue(state.of(member).settings.asyncLearner))
    return { reason: t`${member.name} has asyncLearner=true`, remedy: t`Start a replica that is no learner first.` };
  if (condition === 'in the SyncStateSet' && member.group !== null && state.isLearner(member))
    return { reason: t`${member.name} has asyncLearner=true`, remedy: t`Wait for "caught up" instead.` };
  if (needingProcess.has(condition) && !state.runs(member))
    return { reason: t`${member.name} is not running`, remedy: t`Start ${member.name} before this step.` };
  if ((condition === 'led' || needingControllers.has(condition)) && !state.canElect)
    return { reason: t`too few controllers run`, remedy: t`Start a majority of the controllers before this step.` };
  return null;
}

function obstacleIn(group: string, condition: Condition, state: PlannedState): Obstacle | null {
  if (needingMaster.has(condition) && !state.hasMaster(group))
    return {
      reason: t`${group} has no master`,
      remedy: t`Move this step before the stop of the master, or after its start.`,
    };
  if (needingNoWrites.has(condition) && state.isOpen(group))
    return { reason: t`${group} still accepts writes`, remedy: t`Add "forbid writes: master" before this step.` };
  if (condition === 'acknowledged' && !state.isOpen(group))
    return { reason: t`${group} accepts no writes`, remedy: t`Add "allow writes: master" before this step.` };
  if (needingControllers.has(condition) && state.modeOf(state.group(group).master) !== 'elected')
    return {
      reason: t`${group} is not in controller mode`,
      remedy: t`Restart its brokers with enableControllerMode before this step.`,
    };
  if (condition === 'nothing pending' && state.isFrozen(state.group(group).master))
    return { reason: t`a frozen master delivers nothing`, remedy: t`Move this step before "freeze".` };
  if (condition !== 'aligned') return null;
  const isStuck = (member: SiteMember) =>
    !member.joins &&
    !state.isAligned(member) &&
    state.of(state.group(group).master).store !== 'empty' &&
    !(state.runs(member) && state.hasMaster(group));
  const behind = state.site.replicas(group).find(isStuck);
  return behind === undefined
    ? null
    : {
        reason: t`${behind.name} may be behind, and no longer replicates`,
        remedy: t`Move this step before the first broker stops.`,
      };
}
