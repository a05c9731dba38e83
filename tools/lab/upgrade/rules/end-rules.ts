import { t } from '../../../base/text/language.ts';
import { type PlannedState, permitsWrites } from '../state/planned-state.ts';
import { type SiteMember, raftIdOf } from '../site.ts';
import type { OrderRule } from './order-rule.ts';
import { undrainedGroupMistake } from './store-rules.ts';
import type { Effects } from '../effects.ts';
import { registersWith, runningNamesrvs } from '../state/registrations.ts';
import type { MemberState } from '../state/member-state.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { replicasNeeded } from '../script/synchronous-replication.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

/**
 * A rule about the cluster's state after a plan's last step. Its warning names the last step on the member whose
 * effects satisfy `isCause`.
 */
interface EndRule extends OrderRule {
  isCause(effects: Effects, member: MemberState): boolean;
}

export const endOfPlanRules: readonly EndRule[] = [
  {
    id: 'left-stopped',
    about: 'A server is never started again, and is neither replaced nor retired.',
    consequences: [
      'no-writable-group',
      'last-nameserver',
      'controller-majority',
      'no-successor',
      'too-few-replicas',
      'endless-wait',
    ],
    isCause: ({ process }) => process === 'stops',
    check(member, { state, number }) {
      if (state.runs(member) || member.joins) return null;
      const { group, name, controllerAddress } = member;
      const isReplacement = (other: SiteMember) =>
        other.controllerAddress === controllerAddress || (other.joins && raftIdOf(other) === raftIdOf(member));
      if (member.role === 'controller' && state.runningControllers.some(isReplacement)) return null;
      if (group !== null && isReplaced(group, state)) return undrainedGroupMistake(group, state);
      if (state.of(member).isRetired) return null;
      return {
        harm: t`${name} stops here, and no later step starts it.`,
        remedy: t`Add "start" after this step. If the server is to leave the cluster, write "retire" in place of "stop".`,
        proof: { condition: 'serves', members: [member], step: number },
      };
    },
  },
  {
    id: 'left-without-master',
    about: 'All brokers of a group with fixed roles end as slaves.',
    isCause: ({ process }) => process === 'starts',
    check(member, { state, number }) {
      const { group } = member;
      if (group === null || state.group(group).master !== member || state.modeOf(member) !== 'fixed') return null;
      if (!state.runs(member) || state.hasMaster(group)) return null;
      return {
        harm: t`After the last step, ${group} has only slaves, and accepts no writes.`,
        remedy: t`Start one of its brokers with brokerId=0 and the role of a master.`,
        proof: { condition: 'online', members: [member], step: number },
      };
    },
  },
  {
    id: 'left-incomplete',
    about: 'The servers that remain after a retirement cannot serve a group, or cannot replace its master.',
    consequences: ['no-writable-group', 'last-nameserver', 'controller-majority', 'endless-wait'],
    isCause: ({ retires }) => retires === true,
    check(member, { state }) {
      const harm = state.of(member).isRetired ? harmOfRetirement(member, state) : null;
      return harm === null ? null : { harm, remedy: t`Keep ${member.name}, or give its work to another server first.` };
    },
  },
  {
    id: 'left-unregistered',
    about: 'A NameServer runs after the last step, but some broker does not register with it.',
    consequences: [],
    isCause: ({ process }) => process === 'starts',
    check(member, { state }) {
      const brokers = member.role === 'namesrv' ? state.site.brokers : member.group === null ? [] : [member];
      const missing = runningNamesrvs(state)
        .flatMap((namesrv) => brokers.map((broker) => ({ broker, namesrv })))
        .find(({ broker, namesrv }) => state.runs(broker) && !registersWith(broker, namesrv, state));
      if (missing === undefined) return null;
      const { broker, namesrv } = missing;
      return {
        harm: t`After the last step, ${broker.name} does not register with ${namesrv.name}, so the clients that ask that NameServer cannot find it.`,
        remedy: t`Restart every broker with namesrvAddr set to '{namesrvs}', or retire ${namesrv.name}.`,
      };
    },
  },
  {
    id: 'left-epochs',
    about: 'A broker leaves controller mode, and keeps its epoch file.',
    consequences: [],
    isCause: ({ process }) => process === 'starts',
    check: (member, { state }) =>
      state.of(member).hasStaleEpochs && state.modeOf(member) !== 'elected'
        ? {
            harm: t`${member.name} keeps its epoch file, with which a later move to controller mode can erase its commit log.`,
            remedy: t`Add "set leftovers aside: replicas" and "forget group: master" after this step.`,
          }
        : null,
  },
  {
    id: 'whole-group-down',
    about:
      'All replicas of a group that keeps its fixed roles are down at once, although its writes were not forbidden.',
    consequences: [],
    isCause: ({ process }) => process === 'stops',
    check(member, { state }) {
      const { group } = member;
      if (group === null || state.group(group).lastToStop !== member) return null;
      const keepsRoles = state.modeOf(member) === 'fixed' && roleModeOf(state.initialOf(member).settings) === 'fixed';
      if (!keepsRoles || state.running(group).length < 2) return null;
      return {
        harm: t`No replica of ${group} runs after this step, so its consumers get nothing, while producers still send to it.`,
        remedy: t`Restart one replica at a time, in a block "for: each slave". If the group is meant to be down, forbid writes before this step.`,
      };
    },
  },
  {
    id: 'left-closed',
    about: 'A broker still refuses writes after the last step.',
    consequences: ['no-writable-group', 'endless-wait'],
    isCause: ({ writes, appends, command }, { process }) =>
      command === 'mqadmin' ||
      (permitsWrites(process?.settings ?? {}) ? appends === 'freezes' : writes === 'forbids' || writes === 'suspends'),
    check(member, { state, number }) {
      const { group, name } = member;
      if (group === null || !state.runs(member) || isReplaced(group, state)) return null;
      const { master, isUnrouted } = state.group(group);
      const wasReadOnly = !permitsWrites(state.initialOf(member).settings);
      if (wasReadOnly || !(state.isReadOnly(member) || (master === member && (isUnrouted || state.isFrozen(member)))))
        return null;
      return {
        harm: t`After the last step, ${name} still refuses writes as master.`,
        remedy: t`Add "${state.isReadOnly(member) ? 'allow writes' : isUnrouted ? 'mqadmin: addWritePerm -b {group}' : 'unfreeze'}" for it, at a point where it runs.`,
        proof: { condition: 'acknowledged', members: [member], step: number },
      };
    },
  },
  {
    id: 'too-few-replicas',
    about: 'A master ends with settings that require more replicas than its group has running.',
    consequences: ['no-writable-group'],
    isCause: ({ setKeys }) => Object.keys(setKeys ?? {}).some((key) => /inSyncReplicas$/i.test(key)),
    check(member, { state }) {
      const { group } = member;
      if (group === null || !state.lacksReplicas(group)) return null;
      const { settings, target } = state.of(member);
      if (replicasNeeded(settings, target, state.site.replicas(group).length) <= state.running(group).length)
        return null;
      return {
        harm: t`After the last step, ${group} requires more replicas than it has, and acknowledges no message.`,
        remedy: t`Set inSyncReplicas and minInSyncReplicas to at most ${state.running(group).length}.`,
      };
    },
  },
  {
    id: 'only-learners',
    about: 'All slaves of a group in controller mode end as learners.',
    isCause: ({ setKeys }) => isSettingTrue(setKeys?.asyncLearner),
    check({ group }, { state }) {
      if (group === null) return null;
      const electable = state
        .running(group)
        .filter((replica) => !isSettingTrue(state.of(replica).settings.asyncLearner));
      if (electable.length > 1 || state.modeOf(state.group(group).master) !== 'elected') return null;
      return {
        harm: t`After the last step, ${group} cannot fail over, because learners are never elected.`,
        remedy: t`Keep two replicas without asyncLearner.`,
      };
    },
  },
  {
    id: 'left-without-producers',
    about: 'The producers are never started again.',
    isCause: ({ hasProducers }) => hasProducers === false,
    check: (_, { state }) =>
      state.hasProducers
        ? null
        : { harm: t`The producers stop here, and no later step starts them.`, remedy: t`Add "load: on" at the end.` },
  },
  {
    id: 'left-unknown',
    about: 'The controllers lose their record of a group, whose brokers do not restart.',
    isCause: ({ removedFiles, record, adminArguments }) =>
      removedFiles !== undefined || record === 'deletes' || adminArguments?.[0] === 'cleanBrokerMetadata',
    check(member, { state }) {
      const isUnknown = (name: string) =>
        !state.group(name).isRecorded && state.running(name).some((replica) => state.modeOf(replica) === 'elected');
      const group = (member.group === null ? state.site.groups(false) : [member.group]).find(isUnknown);
      if (group === undefined) return null;
      return {
        harm: t`The controllers no longer know ${group}, so it cannot fail over.`,
        remedy: t`Keep the controllers' data.`,
      };
    },
  },
  {
    id: 'not-restarted',
    about: 'A server gets another release or setting, and is not restarted afterwards.',
    consequences: ['not-upgraded'],
    isCause: ({ files, adminArguments }, { process, target }) =>
      process?.target === target
        ? files === 'sets' || adminArguments?.[0] === 'updateBrokerConfig'
        : files === 'switches release',
    check(member, { state }) {
      const { process, settings, target } = state.of(member);
      if (process === null) return null;
      const initial = state.initialOf(member).settings;
      const isPending = (key: string) =>
        [process.settings, initial].every((other) => String(other[key]) !== String(settings[key]));
      if (process.target === target && !Object.keys(settings).some(isPending)) return null;
      return {
        harm: t`${member.name} does not restart after this change, which takes effect untested at some later restart.`,
        remedy: t`Put this step between a "stop" and a "start" of ${member.name}.`,
      };
    },
  },
  {
    id: 'not-upgraded',
    about: 'A server restarts on the old release, although its replicas are upgraded, or no server is.',
    isCause: ({ process }) => process === 'starts',
    check(member, { state }) {
      const { site } = state;
      if (site.from.name === site.to.name || state.of(member).target !== site.from) return null;
      // A downgrade is meant to leave the server on the old release.
      if (state.history.wasSwitched(member)) return null;
      const isNew = (other: SiteMember) => state.of(other).isSwitched;
      if (!site.replicas(member.group ?? '').some(isNew) && site.members.some(isNew)) return null;
      return {
        harm: t`${member.name} starts on the old release again, and stays on it.`,
        remedy: t`Add "upgrade" before this step.`,
      };
    },
  },
];

function harmOfRetirement({ group, role, controllerAddress }: SiteMember, state: PlannedState): string | null {
  if (group !== null) {
    if (state.running(group).length === 0) return null;
    if (!state.hasMaster(group)) return t`After the last step, ${group} has only slaves, and accepts no writes.`;
    return state.lacksReplicas(group)
      ? t`After the last step, ${group} requires more replicas than it has, and acknowledges no message.`
      : null;
  }
  const brokers = state.site.brokers.filter((broker) => state.runs(broker));
  if (role === 'namesrv' && !state.site.namesrvs.some((namesrv) => state.runs(namesrv)))
    return t`No NameServer runs after this step, so a client that starts or needs a new route fails.`;
  const elected = brokers.find((broker) => state.modeOf(broker) === 'elected');
  return controllerAddress !== null && elected !== undefined && !state.canElect
    ? t`After the last step, the controllers have no majority, so ${elected.group} cannot fail over.`
    : null;
}

const isReplaced = (group: string, state: PlannedState) =>
  state.site.replicasAndSuccessors(group).some((replica) => replica.replaces === group && state.runs(replica));
