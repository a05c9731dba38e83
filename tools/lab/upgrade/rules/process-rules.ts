import { isOn, type Settings } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { localCallOf } from '../commands/admin-call.ts';
import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { OrderRule } from './order-rule.ts';
import type { OrderMistake } from './warning.ts';

export const lastNameServer: OrderRule = {
  id: 'last-nameserver',
  about: 'All of several NameServers are stopped while brokers accept writes.',
  check({ role }, { state, members, number, groups }) {
    if (role !== 'namesrv') return null;
    const { namesrvs } = state.site;
    const remains = (one: SiteMember) => state.runs(one) && !members.includes(one);
    const isUsed = groups.some((group) => state.isOpen(group) && state.running(group).some(remains));
    if (namesrvs.length < 2 || namesrvs.some(remains) || !isUsed) return null;
    return {
      harm: t`No NameServer runs after this step, so a client that starts or needs a new route fails.`,
      remedy: t`Start each NameServer before the next one stops, in a block "for: each NameServer".`,
      proof: { condition: 'another serves', members, step: number },
    };
  },
};

export const noSuccessor: OrderRule = {
  id: 'no-successor',
  about: 'A master in controller mode stops under traffic, and no running slave can take over.',
  check(member, { state, members }) {
    const { group, name } = member;
    if (
      group === null ||
      state.group(group).master !== member ||
      state.modeOf(member) !== 'elected' ||
      !state.isOpen(group)
    )
      return null;
    const others = state.running(group).filter((one) => !members.includes(one));
    const canElect = state.canElect && state.group(group).isRecorded;
    if (others.length === 0 || (canElect && others.some((one) => state.isElectable(one)))) return null;
    return {
      harm: t`No slave can take over from ${name}, so ${group} has no master until it is back.`,
      remedy: canElect
        ? remedyAmong(others.map((one) => state.of(one).settings))
        : t`Start the controllers with their data first, or stop the slaves first.`,
    };
  },
};

const remedyAmong = (slaves: readonly Settings[]) =>
  slaves.every(({ asyncLearner }) => isOn(asyncLearner))
    ? t`Learners are never elected. Start another slave first, or forbid writes before this step.`
    : t`Add "wait: in the SyncStateSet" before this step.`;

const stoppedServer = ({ name }: SiteMember): OrderMistake => ({
  harm: t`${name} is stopped at this point, so the command fails.`,
  remedy: t`Move this step before its stop, or after its start.`,
});

export const notRunning: OrderRule = {
  id: 'not-running',
  about: 'A command is sent to a stopped server.',
  check: (member, { state, number }) =>
    state.runs(member)
      ? null
      : { ...stoppedServer(member), proof: { condition: 'serves', members: [member], step: number } },
};

export const adminTargetStopped: OrderRule = {
  ...notRunning,
  check(member, { effects, state, masters }) {
    const { site } = state;
    const values = new Set(
      localCallOf(effects.adminArguments!, site, placeholderValuesOf(site, member, masters)).options.values(),
    );
    const stopped = site.members.find((one) => values.has(one.address) && !state.runs(one));
    return stopped === undefined ? null : stoppedServer(stopped);
  },
};

export const frozenTimers: OrderRule = {
  id: 'frozen-timers',
  about: 'A 5.x master is frozen.',
  check: (member, { state }) =>
    state.of(member).process?.target.release === 'new'
      ? {
          harm: t`${member.name} runs 5.x, which drops the timer messages that fall due while it is frozen.`,
          remedy: t`Use "wait: not written" instead.`,
        }
      : null,
};
