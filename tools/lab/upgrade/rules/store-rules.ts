import { t } from '../../../base/text/language.ts';
import type { PlannedState } from '../state/planned-state.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';
import { copiedStore, copiesStoreFile, removesLog, removesStoreFile } from '../state/store-transitions.ts';
import { partialLogMistake } from './successor-rules.ts';

/** Whether a step takes away a replica's log: it retires the replica, or removes the log, or overwrites it with a shorter one. */
function losesLog(replica: SiteMember, step: StepContext): boolean {
  const { effects, members } = step;
  if (!members.includes(replica)) return false;
  if (copiesStoreFile(effects, 'commitlog/0')) return !copiedStore(replica, step).isAligned;
  return effects.retires === true || removesLog(step, replica);
}

const replicasWithLog = (group: string, state: PlannedState): SiteMember[] =>
  state.site.replicas(group).filter((replica) => state.of(replica).store !== 'empty' && !state.of(replica).isRetired);

/** Returns the group whose last complete commit log this step takes away, if any. */
export function discardedGroup(step: StepContext): string | undefined {
  const { groups, state } = step;
  return groups.find((group) => {
    // A running master that is retired hands over to a slave, which has every message that the master has waited for.
    const handsOver = state.hasMaster(group) && state.modeOf(state.group(group).master) !== 'fixed';
    const isWaitedFor = (replica: SiteMember) =>
      handsOver && state.isSynchronous(group) && state.runs(replica) && state.isElectable(replica);
    const complete = replicasWithLog(group, state).filter(
      (replica) => state.isAligned(replica) || isWaitedFor(replica),
    );
    return complete.length > 0 && complete.every((replica) => losesLog(replica, step));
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
      return state.of(member).backedUpAt !== null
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
  about: "A group's last complete log is deleted, overwritten or retired before consumers have all its messages.",
  check(_, step) {
    const group = discardedGroup(step);
    const { state, members } = step;
    const mistake = group === undefined ? null : undrainedGroupMistake(group, state);
    if (group === undefined || mistake === null) return null;
    const { master } = state.group(group);
    const slave = replicasWithLog(group, state).find((replica) => !members.includes(replica));
    if (slave === undefined && step.effects.retires) return mistake;
    if (slave === undefined)
      return { ...mistake, remedy: t`Keep the commit log, or drain the group. ${mistake.remedy}` };
    if (step.effects.retires)
      return {
        harm: t`${master.name} leaves with its log, and no step has shown that ${slave.name} has all of it.`,
        remedy: t`Forbid writes, and add "wait: not written" and "wait: aligned" before this step.`,
      };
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

export const lastWholeLogRule: OrderRule = {
  id: 'partial-log',
  about: 'The only replica that has the older files of the log loses them, or is retired.',
  check({ group }, step) {
    if (group === null) return null;
    const { state } = step;
    const { whole = [], partial = [] } = Object.groupBy(replicasWithLog(group, state), (replica) =>
      state.of(replica).lacksOldLog ? 'partial' : 'whole',
    );
    const remaining = partial.find((replica) => !losesLog(replica, step));
    const isLast = whole.length > 0 && whole.every((replica) => losesLog(replica, step));
    return isLast && remaining !== undefined ? partialLogMistake(remaining, state) : null;
  },
};

export const emptyMajorityRule: OrderRule = {
  id: 'empty-majority',
  about: 'A majority of a DLedger group is without its log at the same time.',
  check(member, step) {
    const { group } = member;
    const { state } = step;
    if (group === null || state.of(member).store !== 'dledger' || state.isDrained(group)) return null;
    const replicas = state.site.replicas(group);
    const isEmpty = (replica: SiteMember) =>
      losesLog(replica, step) || state.of(replica).store === 'empty' || state.of(replica).isRefilling;
    if (!losesLog(member, step) || replicas.filter(isEmpty).length <= replicas.length / 2) return null;
    return {
      harm: t`Most replicas of ${group} have no log after this step. They can elect one of their own, and the log is lost.`,
      remedy: t`Empty one replica at a time, and add "wait: caught up" after its start.`,
    };
  },
};

export const seededOverLogRule: OrderRule = {
  id: 'seed-over-log',
  about: 'A store that has a log is seeded.',
  check: (member, { state }) =>
    state.of(member).store === 'empty'
      ? null
      : {
          harm: t`${member.name} still has its own log and queues, which do not fit the copy.`,
          remedy: t`Add "clear: { except: [config, brokerIdentity] }" before this step.`,
        },
};

export const runningEpochsRule: OrderRule = {
  ...storeInUseRule,
  check: (member, { state }) => (state.runs(member) && state.modeOf(member) === 'elected' ? inUse(member) : null),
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
