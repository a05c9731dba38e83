import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { type PlannedState, usesOldControllerFormat } from '../state/planned-state.ts';
import type { SiteMember } from '../site.ts';
import { configuredBrokerRole, waitsForSlave } from '../script/synchronous-replication.ts';
import { missingSynchronousSettings } from '../verbs/missing-settings.ts';
import { brokerStartRule } from './broker-start-rule.ts';
import { storeStartRules } from './store-start-rules.ts';
import type { OrderRule } from './order-rule.ts';
import { hasKnownIssue } from '../script/release-ranges.ts';
import { registersWith, runningNamesrvs } from '../state/registrations.ts';
import { readsOtherStore } from '../state/store-folders.ts';
import { becomesMasterOnStart } from '../state/transitions.ts';
import { isConfiguredMaster, roleModeOf } from '../../cluster/cluster-server.ts';

const alignment = (state: PlannedState, group: string) =>
  state.initialOf(state.group(group).master).target.release === 'old'
    ? t`Before the first broker stops, add "forbid writes: master", "freeze: master" and "wait: aligned".`
    : t`Before the first broker stops, add "forbid writes: master", "wait: not written" and "wait: aligned".`;

/** Adds the command that enters the harmful state, on the releases whose results are published. */
function shownByMatrix(remedy: string): string {
  const command = switchlabCommand('matrix', '--old 4.9.7 --new 5.5.1 --no-clients --no-reference');
  return t`${remedy} To see the harm: ${command}`;
}

/** Whether a broker's controllerAddr has the address of any controller. */
function listsController({ controllerAddr = '' }: Settings, { site }: PlannedState): boolean {
  const entries = String(controllerAddr)
    .split(';')
    .map((entry) => entry.trim());
  const ofOthers = new Set([
    '',
    '{namesrvs}',
    '{address}',
    ...site.members.flatMap(({ role, address, labels }) => (role === 'controller' ? [] : [address, labels.address])),
  ]);
  return entries.some((entry) => !ofOthers.has(entry));
}

export const brokerStartRules: readonly OrderRule[] = [
  brokerStartRule(
    'mode-needs-release',
    'A 4.x broker starts with enableControllerMode.',
    ({ name, settings, target }) =>
      target.release === 'old' &&
      isSettingTrue(settings.enableControllerMode) && {
        harm: t`${name} starts on 4.x, which ignores enableControllerMode, so no controller assigns its role.`,
        remedy: t`Add "upgrade" before this step.`,
      },
  ),
  brokerStartRule(
    'two-modes',
    'A broker starts with both DLedger mode and controller mode.',
    ({ name, settings }) =>
      isSettingTrue(settings.enableControllerMode) &&
      isSettingTrue(settings.enableDLegerCommitLog) && {
        harm: t`${name} does not start with both enableDLegerCommitLog and enableControllerMode.`,
        remedy: t`Unset enableDLegerCommitLog before this step.`,
      },
  ),
  brokerStartRule(
    'dledger-store',
    'A broker leaves DLedger mode with its DLedger log.',
    ({ name, settings, store }, { number }, member) =>
      store === 'dledger' &&
      roleModeOf(settings) !== 'dledger' && {
        harm: t`${name} cannot read its DLedger log in another mode, and loses its messages.`,
        remedy: t`Add "convert: replicas" before this step, or drain the group and "clear" its stores.`,
        proof: { condition: 'no DLedger data', members: [member], step: number },
      },
  ),
  brokerStartRule(
    'mixed-modes',
    'A broker starts while another replica runs in another mode.',
    ({ name, group, settings }, { state }) => {
      const other = state.running(group).find((replica) => state.modeOf(replica) !== roleModeOf(settings));
      return (
        other !== undefined && {
          harm: t`${name} starts while ${other.name} runs in another mode. They do not replicate, and both can be master.`,
          remedy: shownByMatrix(t`Stop all replicas, and change the mode of all, before the first one starts.`),
        }
      );
    },
  ),
  brokerStartRule(
    'two-masters',
    'Two brokers with fixed roles run as masters of one group.',
    ({ name, group, settings }, { state, members }, member) => {
      const isRival = (otherMember: SiteMember) =>
        otherMember !== member &&
        (state.runs(otherMember) || members.includes(otherMember)) &&
        isConfiguredMaster((state.of(otherMember).process ?? state.of(otherMember)).settings);
      const other = isConfiguredMaster(settings) ? state.site.replicas(group).find(isRival) : undefined;
      return (
        other !== undefined && {
          harm: t`${name} and ${other.name} both run as the master of ${group}, so their logs diverge.`,
          remedy:
            settings.brokerRole !== undefined
              ? t`Stop ${other.name} before this step. ${alignment(state, group)}`
              : t`Set enableControllerMode before they start, or keep brokerRole and brokerId.`,
        }
      );
    },
  ),
  brokerStartRule(
    'slave-without-id',
    'A broker with a fixed role starts as SLAVE with an id below 1.',
    ({ name, settings }) =>
      roleModeOf(settings) === 'fixed' &&
      configuredBrokerRole(settings) === 'SLAVE' &&
      Number(settings.brokerId ?? 0) <= 0 && {
        harm: t`${name} does not start with brokerRole=SLAVE and brokerId=${settings.brokerId ?? 0}.`,
        remedy: t`Set enableControllerMode before they start, or keep brokerRole and brokerId.`,
      },
  ),
  brokerStartRule(
    'no-controller',
    'A broker starts in controller mode, and cannot reach a controller leader.',
    ({ name, settings }, { state, members }) => {
      // A broker keeps retrying to reach the controllers, so they may start in the same step.
      const hasLeader = state.canElect || members.some((other) => other.group === null && state.isController(other));
      if (roleModeOf(settings) !== 'elected' || (hasLeader && listsController(settings, state))) return false;
      return {
        harm: t`${name} finds no controller leader, so it gets no role.`,
        remedy: shownByMatrix(
          hasLeader
            ? t`Set controllerAddr to '{controllers}' before this step.`
            : t`Start a majority of the controllers before this step.`,
        ),
      };
    },
  ),
  {
    id: 'old-records',
    about: 'A server of 5.1.1 or later starts with the epochs or the controller data of an earlier release.',
    check(member, { state }) {
      const { hasOldRecords, target } = state.of(member);
      if (!hasOldRecords || usesOldControllerFormat(target)) return null;
      return {
        harm: t`${member.name} cannot use the epochs or the controller data of a release before 5.1.1.`,
        remedy: t`Before this step, "clear" the store of a controller, and "delete" the epoch files of a broker.`,
      };
    },
  },
  ...storeStartRules,
  brokerStartRule(
    'renamed-group',
    'A broker starts with its store under another brokerName.',
    ({ name, group, settings, store }) =>
      store !== 'empty' &&
      ![group, '{group}'].includes(String(settings.brokerName ?? group).trim()) && {
        harm: t`${name} leaves ${group}, so it no longer replicates that group, and consumers lose their offsets in it.`,
        remedy: t`Keep brokerName.`,
      },
  ),
  brokerStartRule(
    'no-nameserver',
    'A broker starts without a NameServer that it had, and that still runs.',
    ({ name }, { state }, member) => {
      const dropped = runningNamesrvs(state).find(
        (namesrv) => !namesrv.joins && !registersWith(member, namesrv, state),
      );
      return (
        dropped !== undefined && {
          harm: t`${name} no longer registers with ${dropped.name}, so the clients that ask that NameServer cannot find it.`,
          remedy: t`Keep ${dropped.name} in namesrvAddr until it is retired.`,
        }
      );
    },
  ),
  brokerStartRule(
    'empty-master',
    'A broker becomes master with an empty store, although another replica has the log.',
    ({ name, group, store }, { state, number }, member) => {
      if (store !== 'empty' || !becomesMasterOnStart(member, state)) return false;
      const { master } = state.group(group);
      // A slave with a fixed role never truncates its log, so it cannot follow an empty master.
      const owners = state.modeOf(member) === 'fixed' ? [master, ...state.site.replicas(group)] : [master];
      const owner = owners.find((replica) => state.of(replica).store !== 'empty');
      return (
        owner !== undefined && {
          harm: t`${name} becomes master with an empty store, so the messages that ${owner.name} has are lost.`,
          remedy: t`Keep the store of ${name}, or make ${owner.name} the master first. Empty only the store of a slave.`,
          proof: { condition: 'aligned', members: [member], step: number },
        }
      );
    },
  ),
  brokerStartRule(
    'slave-first',
    "A replica becomes master although its log may be shorter than the old master's.",
    ({ name, group }, { state, number }, member) => {
      const { master, lastAppend } = state.group(group);
      return (
        becomesMasterOnStart(member, state) &&
        !state.isAligned(member) &&
        state.of(master).store !== 'empty' && {
          harm: t`${name} can become master here, and no step has shown that its log equals that of ${master.name}. The messages that it lacks are lost.`,
          remedy:
            state.modeOf(member) === 'fixed'
              ? alignment(state, group)
              : t`Start ${master.name} first, in a step of its own. ${alignment(state, group)}`,
          provocation: { kind: 'late message', group, step: lastAppend },
          proof: { condition: 'aligned', members: [member], step: number },
        }
      );
    },
  ),
  brokerStartRule(
    'unconfirmed-master',
    'A group returns to fixed roles, and no step has shown that its master has the whole log.',
    ({ name, group, needsEpochs }, { state }, member) =>
      needsEpochs &&
      state.modeOf(member) === 'fixed' &&
      becomesMasterOnStart(member, state) &&
      state.site.replicas(group).length > 1 &&
      !state.isCompared(group) && {
        harm: t`${name} becomes the fixed master of ${group}, but another replica may have been master since. The messages that ${name} lacks are lost, and a slave with a longer log stops replicating.`,
        remedy: t`Before the first broker stops, add "forbid writes: replicas", "wait: caught up" and "elect: master".`,
      },
  ),
  brokerStartRule(
    'moved-store',
    'A master starts with another folder for its store or commit log.',
    ({ name, group, store }, { state }, member) => {
      const isMaster = becomesMasterOnStart(member, state) || state.group(group).master === member;
      return (
        isMaster &&
        store !== 'empty' &&
        readsOtherStore(member, state) && {
          harm: t`${name} starts as master on another folder, to which no step has moved its store. It loses its messages and consumer offsets.`,
          remedy: t`Keep storePathRootDir and storePathCommitLog.`,
        }
      );
    },
  ),
  brokerStartRule(
    'no-topics',
    'A broker becomes master without the topics of its group.',
    ({ name, group, hasTopics }, { state, number }, member) =>
      !hasTopics &&
      (becomesMasterOnStart(member, state) || (state.group(group).master === member && !member.joins)) && {
        harm: t`${name} becomes master without your topics and consumer groups.`,
        remedy: t`Keep or copy config/topics.json and config/subscriptionGroup.json.`,
        proof: { condition: 'topics known', members: [member], step: number },
      },
  ),
  brokerStartRule(
    'slave-behind',
    "A slave enters controller mode although its log may be shorter than its master's.",
    ({ name, group, target, behindSince }, { state }) => {
      if (behindSince === null) return false;
      return (
        hasKnownIssue(target, 'late-slave-never-joins-after-upgrade') && {
          harm: t`No step has shown that the log of ${name} equals its master's, which appends delayed messages and retries even without producers. On Apache RocketMQ, a slave that is behind here never gets in sync, so ${group} cannot fail over.`,
          remedy: alignment(state, group),
          provocation: { kind: 'late message', group, step: behindSince },
        }
      );
    },
  ),
  brokerStartRule(
    'asynchronous',
    'The master of a synchronous group starts without the settings that make it wait for a slave.',
    ({ name, settings, target }, { state }, member) => {
      const missing = Object.keys(missingSynchronousSettings(state, member));
      const canLead =
        roleModeOf(settings) === 'elected' ? !isSettingTrue(settings.asyncLearner) : isConfiguredMaster(settings);
      return (
        canLead &&
        missing.length > 0 &&
        !waitsForSlave(settings, target) && {
          harm: t`As master, ${name} no longer waits for a slave, so a failover loses acknowledged messages.`,
          remedy: t`Add "keep synchronous" before this step, or set ${missing.join(', ')}.`,
        }
      );
    },
    [],
  ),
];
