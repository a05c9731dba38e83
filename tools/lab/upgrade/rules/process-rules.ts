import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { localizeAdminCall } from '../commands/admin-call.ts';
import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';
import type { PlannedState } from '../state/planned-state.ts';

export const noSuccessorRule: OrderRule = {
  id: 'no-successor',
  about: 'An elected master stops under traffic and no slave can take over, or a DLedger group loses its majority.',
  consequences: ['no-writable-group', 'endless-wait'],
  check(member, step) {
    const { group, name } = member;
    const { state, members } = step;
    if (group === null || !state.isOpen(group)) return null;
    const replicas = state.site.replicas(group).filter((replica) => !replica.joins || state.runs(replica));
    const remaining = state.running(group).filter((replica) => !members.includes(replica));
    if (state.modeOf(member) === 'dledger' && replicas.length > 2 && remaining.length <= replicas.length / 2)
      return {
        harm: t`${group} loses its majority with this step, so it has no master while producers still send to it.`,
        remedy: t`Restart one replica at a time, in a block "for: each slave". If the group is meant to be down, forbid writes before this step.`,
      };
    if (state.group(group).master !== member || state.modeOf(member) !== 'elected' || replicas.length < 2) return null;
    const remedy = successionRemedy(group, remaining, state);
    return remedy === null
      ? null
      : { harm: t`No slave can take over from ${name}, so ${group} has no master until it is back.`, remedy };
  },
};

export const noStandbyRule: OrderRule = {
  id: 'no-standby',
  about: 'All of several slaves in controller mode stop, while their master accepts writes.',
  consequences: ['no-successor', 'no-writable-group', 'endless-wait'],
  check({ group }, { state, members }) {
    if (group === null || !state.isOpen(group)) return null;
    const { master, isRecorded } = state.group(group);
    if (state.modeOf(master) !== 'elected' || !isRecorded || members.includes(master)) return null;
    const isCandidate = (replica: SiteMember) =>
      replica !== master &&
      (!replica.joins || state.runs(replica)) &&
      !isSettingTrue(state.of(replica).settings.asyncLearner);
    const candidates = state.site.replicas(group).filter(isCandidate);
    const running = candidates.filter((slave) => state.runs(slave));
    if (candidates.length < 2 || running.length === 0 || running.some((slave) => !members.includes(slave))) return null;
    return {
      harm: t`After this step, no slave can take over from ${master.name}, so ${group} cannot fail over.`,
      remedy: t`Restart one replica at a time, in a block "for: each slave". If the group is meant to be down, forbid writes before this step.`,
    };
  },
};

/**
 * The rule against stopping a server before the previous one is known to be back. Unlike the other rules, it sees the
 * state after the step's preconditions have held.
 */
export const uncheckedStartRule: OrderRule = {
  id: 'unchecked-start',
  about: 'A server stops, although nothing has shown that the one before it is back.',
  check(member, { state, members, effects }) {
    const { group, role } = member;
    const isNeeded = (group === null ? state.site.groups(false) : [group]).some((name) => state.isOpen(name));
    if (effects.process !== 'stops' || !isNeeded) return null;
    const peers = group === null ? state.site.members.filter((other) => other.role === role) : state.running(group);
    const unchecked = peers.find((peer) => !members.includes(peer) && state.runs(peer) && !state.of(peer).isChecked);
    if (unchecked === undefined) return null;
    return {
      harm: t`${member.name} stops, although no step has shown that ${unchecked.name} is back. Both can be down at once.`,
      remedy: t`Wait for ${unchecked.name} before this step: remove "after" from its start, which then waits by itself.`,
    };
  },
};

export const startAfterKillRule: OrderRule = {
  id: 'start-after-kill',
  about: 'A server starts that a fault has killed, and no step has stopped.',
  check(member, { state }) {
    if (!state.of(member).isKilled) return null;
    return {
      harm: t`${member.name} was killed, not stopped. A killed broker can lose messages and consumer offsets, and the runbook has no command for that step.`,
      remedy: t`Forbid writes, let the slaves catch up, and use "stop". To try a crash in the rehearsal, end it with "mend".`,
    };
  },
};

/**
 * Returns advice on how to get one of the remaining replicas elected. Returns null if one will be elected anyway, or if
 * no order of the steps could help.
 */
function successionRemedy(group: string, remaining: readonly SiteMember[], state: PlannedState): string | null {
  const { isRecorded, master } = state.group(group);
  if (remaining.length === 0)
    return isRecorded && !state.of(master).hasOldRecords
      ? t`Start a slave, and wait until it is in the SyncStateSet, before the master stops. If the group is meant to be down, forbid writes before this step.`
      : null;
  if (!state.canElect || !isRecorded) return t`Start a majority of the controllers, with their data, before this step.`;
  if (remaining.some((replica) => state.isElectable(replica))) return null;
  return remaining.every((replica) => isSettingTrue(state.of(replica).settings.asyncLearner))
    ? t`Learners are never elected. Start another slave first, or forbid writes before this step.`
    : t`Add "wait: in the SyncStateSet" before this step.`;
}

const stoppedServer = ({ name }: SiteMember): StepOrderMistake => ({
  harm: t`${name} is stopped at this point, so the command fails.`,
  remedy: t`Move this step before its stop, or after its start.`,
});

export const notRunningRule: OrderRule = {
  id: 'not-running',
  about: 'A command is sent to a stopped server.',
  check: (member, { state, number }) =>
    state.runs(member)
      ? null
      : { ...stoppedServer(member), proof: { condition: 'serves', members: [member], step: number } },
};

export const adminTargetStoppedRule: OrderRule = {
  ...notRunningRule,
  check(member, { effects, state, masters }) {
    const { site } = state;
    const values = new Set(
      localizeAdminCall(effects.adminArguments!, site, placeholderValuesOf(site, member, masters)).options.values(),
    );
    const stopped = site.members.find((member) => values.has(member.address) && !state.runs(member));
    return stopped === undefined ? null : stoppedServer(stopped);
  },
};

export const frozenTimersRule: OrderRule = {
  id: 'frozen-timers',
  about: 'A 5.x master is frozen.',
  consequences: [],
  check: (member, { state }) =>
    state.of(member).process?.target.release === 'new'
      ? {
          harm: t`${member.name} runs 5.x, which drops the timer messages that fall due while it is frozen.`,
          remedy: t`Use "wait: not written" instead.`,
        }
      : null,
};
