import { t } from '../../../base/text/language.ts';
import type { PlannedState } from '../state/planned-state.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';
import { removesLog, removesStoreFile } from '../state/store-transitions.ts';

/** Returns the group whose last complete commit log this step removes, if any. */
export function discardedGroup(step: StepContext): string | undefined {
  const { groups, members, state } = step;
  return groups.find((group) => {
    const complete = state.site
      .replicas(group)
      .filter((replica) => state.isAligned(replica) && state.of(replica).store !== 'empty');
    return complete.length > 0 && complete.every((replica) => members.includes(replica) && removesLog(step, replica));
  });
}

export const storeInUseRule: OrderRule = {
  id: 'store-in-use',
  about: 'The store of a running server is copied or changed.',
  check: (member, { state }) => (state.runs(member) ? inUse(member) : null),
};

const inUse = ({ name }: SiteMember): StepOrderMistake => ({
  harm: t`${name} is running and writes to its store, so the store or its copy is damaged.`,
  remedy: t`Stop ${name} before this step.`,
});

export const copySourceRule: OrderRule = {
  id: 'copy-source',
  about: 'A log is copied from a running master, or from a backup that no step has made.',
  check(member, { effects, state, masters }) {
    const { from, only } = effects.copy!;
    if (from === 'kept')
      return state.of(member).hasBackup
        ? null
        : { harm: t`${member.name} has no backup to restore.`, remedy: t`Add "keep" before this step.` };
    const master = masters.get(member.replaces ?? member.group ?? '');
    return master !== undefined && state.runs(master) && !only?.every((file) => file.startsWith('config/'))
      ? inUse(master)
      : null;
  },
};

export const unreadMessagesRule: OrderRule = {
  id: 'unread-messages',
  about: "A group's last complete log is deleted or retired before consumers have all its messages.",
  check(_, step) {
    const group = discardedGroup(step);
    const { state, members } = step;
    const mistake = group === undefined ? null : undrainedGroupMistake(group, state);
    if (group === undefined || mistake === null) return null;
    const { master } = state.group(group);
    const slave = state.site
      .replicas(group)
      .find((replica) => !members.includes(replica) && state.of(replica).store !== 'empty');
    if (slave === undefined)
      return { ...mistake, remedy: t`Keep the commit log, or drain the group. ${mistake.remedy}` };
    return {
      ...mistake,
      harm: t`${master.name} loses its log, and no step has shown that ${slave.name} has all of it. An empty master does not get its messages back from a slave.`,
      remedy: t`Keep the store of ${master.name}, or make ${slave.name} the master first. Empty only the store of a slave.`,
    };
  },
};

export function undrainedGroupMistake(group: string, state: PlannedState): StepOrderMistake | null {
  if (state.isDrained(group)) return null;
  const { shown, lastBacklog, lastServed, master } = state.group(group);
  const isPending = !shown.includes('nothing pending');
  return {
    harm: t`No step has shown that consumers have every message of ${group}, including delayed messages and retries. The rest is lost with its store.`,
    remedy: t`Before the group stops, add "forbid writes: replicas", "wait: nothing pending" and "wait: drained", in this order.`,
    ...(!isPending && { provocation: { kind: 'slow consumer', group, step: lastBacklog } }),
    proof: { condition: isPending ? 'nothing pending' : 'drained', members: [master], step: lastServed },
  };
}

export const epochsInUseRule: OrderRule = {
  id: 'epochs-in-use',
  about: 'A broker loses its epoch file, but keeps its log and stays in controller mode.',
  check(member, step) {
    const { state } = step;
    const { group, name } = member;
    const needsEpochs =
      group !== null &&
      state.group(group).isRecorded &&
      state.modeOf(member) === 'elected' &&
      !state.of(member).hasOldRecords;
    if (!needsEpochs || !removesStoreFile(step, 'epochFileCheckpoint') || removesLog(step, member)) return null;
    return {
      harm: t`Without its epochs, ${name} cannot tell where its log agrees with the other replicas, so the logs can diverge.`,
      remedy: t`Keep the epoch files, or unset enableControllerMode before this step.`,
    };
  },
};

export const lostConsumerOffsetsRule: OrderRule = {
  id: 'no-offsets',
  about: 'A master loses its consumer offsets, but keeps its log.',
  consequences: [],
  check(member, step) {
    const isMaster = member.group !== null && step.state.group(member.group).master === member;
    if (!isMaster || !removesStoreFile(step, 'config/consumerOffset.json') || removesLog(step, member)) return null;
    if (removesStoreFile(step, 'config/topics.json')) return null;
    return {
      harm: t`${member.name} loses the offsets of its consumer groups, so they repeat or skip messages.`,
      remedy: t`Keep config/consumerOffset.json.`,
    };
  },
};
