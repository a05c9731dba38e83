import path from 'node:path';
import { isSettingTrue, type Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { fillPlaceholders, storePaths } from '../instructions/placeholders.ts';
import { type PlannedState, usesOldControllerFormat } from '../state/planned-state.ts';
import { type SiteMember } from '../site.ts';
import { configuredBrokerRole, waitsForSlave } from '../script/synchronous-replication.ts';
import { missingSynchronousSettings } from '../verbs/missing-settings.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';
import { hasKnownIssue } from '../script/release-ranges.ts';
import type { MemberState } from '../state/member-state.ts';
import { becomesMasterOnStart } from '../state/transitions.ts';
import { isConfiguredMaster, roleModeOf } from '../../cluster/cluster-server.ts';

type BrokerCheck = (
  broker: SiteMember & MemberState & { readonly group: string },
  step: StepContext,
  member: SiteMember,
) => StepOrderMistake | false;

/** Creates a rule that applies when a stopped broker is started. */
const rule = (id: string, about: string, check: BrokerCheck, consequences?: readonly string[]): OrderRule => ({
  id,
  about,
  consequences,
  check(member, step) {
    const { group } = member;
    if (group === null || step.state.runs(member)) return null;
    return check({ ...member, ...step.state.of(member), group }, step, member) || null;
  },
});

const alignment = (state: PlannedState, group: string) =>
  state.initialOf(state.group(group).master).target.release === 'old'
    ? t`Before the first broker stops, add "forbid writes: master", "freeze: master" and "wait: aligned".`
    : t`Before the first broker stops, add "forbid writes: master", "wait: not written" and "wait: aligned".`;

function foldersOf({ labels, storeFolder, settings: given }: SiteMember, settings: Settings): string[] {
  const store = labels.store ?? storeFolder ?? '';
  const root = String(settings.storePathRootDir ?? (given?.storePathRootDir === undefined ? store : '~/store')).trim();
  return [root, ...storePaths(root, settings).commitLog!.split(',')].map((folder) =>
    path.join(fillPlaceholders(folder, { store }), '.'),
  );
}

const listsNameServer = ({ namesrvAddr = '' }: Settings) => String(namesrvAddr).trim() !== '';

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
  rule(
    'mode-needs-release',
    'A 4.x broker starts with enableControllerMode.',
    ({ name, settings, target }) =>
      target.release === 'old' &&
      isSettingTrue(settings.enableControllerMode) && {
        harm: t`${name} starts on 4.x, which ignores enableControllerMode, so no controller assigns its role.`,
        remedy: t`Add "upgrade" before this step.`,
      },
  ),
  rule(
    'two-modes',
    'A broker starts with both DLedger mode and controller mode.',
    ({ name, settings }) =>
      isSettingTrue(settings.enableControllerMode) &&
      isSettingTrue(settings.enableDLegerCommitLog) && {
        harm: t`${name} does not start with both enableDLegerCommitLog and enableControllerMode.`,
        remedy: t`Unset enableDLegerCommitLog before this step.`,
      },
  ),
  rule(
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
  rule(
    'mixed-modes',
    'A broker starts while another replica runs in another mode.',
    ({ name, group, settings }, { state }) => {
      const other = state.running(group).find((replica) => state.modeOf(replica) !== roleModeOf(settings));
      return (
        other !== undefined && {
          harm: t`${name} starts while ${other.name} runs in another mode. They do not replicate, and both can be master.`,
          remedy: t`Stop all replicas, and change the mode of all, before the first one starts.`,
        }
      );
    },
  ),
  rule(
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
  rule(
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
  rule(
    'no-controller',
    'A broker starts in controller mode, and cannot reach a controller leader.',
    ({ name, settings }, { state, members }) => {
      // A broker keeps retrying to reach the controllers, so they may start in the same step.
      const hasLeader = state.canElect || members.some((other) => other.group === null && state.isController(other));
      if (roleModeOf(settings) !== 'elected' || (hasLeader && listsController(settings, state))) return false;
      return {
        harm: t`${name} finds no controller leader, so it gets no role.`,
        remedy: hasLeader
          ? t`Set controllerAddr to '{controllers}' before this step.`
          : t`Start a majority of the controllers before this step.`,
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
  rule(
    'stale-epochs',
    'A broker starts with its epochs, although the controllers have lost or deleted the record of its group.',
    ({ name, group, settings, hasEpochs }, { state }) =>
      hasEpochs &&
      roleModeOf(settings) === 'elected' &&
      !state.group(group).isRecorded && {
        harm: t`The controllers no longer know ${group}, so they count its epochs from 1 again. ${name} still has the old ones, and can truncate its log.`,
        remedy: t`Keep the controllers' stores. If they must start afresh, add "set leftovers aside: replicas" before this step.`,
      },
  ),
  rule(
    'renamed-group',
    'A broker starts with its store under another brokerName.',
    ({ name, group, settings, store }) =>
      store !== 'empty' &&
      ![group, '{group}'].includes(String(settings.brokerName ?? group).trim()) && {
        harm: t`${name} leaves ${group}, so it no longer replicates that group, and consumers lose their offsets in it.`,
        remedy: t`Keep brokerName.`,
      },
  ),
  rule(
    'no-nameserver',
    'A broker starts without the NameServers that it had.',
    ({ name, settings }, { state }, member) =>
      !listsNameServer(settings) &&
      listsNameServer(state.initialOf(member).settings) && {
        harm: t`${name} registers with no NameServer, so clients cannot find it.`,
        remedy: t`Keep namesrvAddr.`,
      },
  ),
  rule(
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
  rule(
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
  rule(
    'moved-store',
    'A master starts with another folder for its store or commit log.',
    ({ name, group, settings, store }, { state }, member) => {
      const isMaster = becomesMasterOnStart(member, state) || state.group(group).master === member;
      const before = foldersOf(member, state.initialOf(member).settings);
      const now = foldersOf(member, settings);
      return (
        isMaster &&
        store !== 'empty' &&
        before.some((folder) => !now.includes(folder)) && {
          harm: t`${name} starts as master on another folder, to which no step has moved its store. It loses its messages and consumer offsets.`,
          remedy: t`Keep storePathRootDir and storePathCommitLog.`,
        }
      );
    },
  ),
  rule(
    'no-topics',
    'A broker becomes master without the topics of its group.',
    ({ name, hasTopics }, { state, number }, member) =>
      !hasTopics &&
      becomesMasterOnStart(member, state) && {
        harm: t`${name} becomes master without your topics and consumer groups.`,
        remedy: t`Keep or copy config/topics.json and config/subscriptionGroup.json.`,
        proof: { condition: 'topics known', members: [member], step: number },
      },
  ),
  rule(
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
  rule(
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
