// The rules about the replica that takes over from a running master in controller mode.
import { t } from '../../../base/text/language.ts';
import type { SiteMember } from '../site.ts';
import type { PlannedState } from '../state/planned-state.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';

/** The mistake of relying on a replica that was refilled from empty; null if it has the whole log, or none is needed. */
export function partialLogMistake(replica: SiteMember, state: PlannedState): StepOrderMistake | null {
  if (!state.of(replica).lacksOldLog || state.isDrained(replica.group!)) return null;
  const copy = state.modeOf(replica) === 'elected' ? 'seed' : 'copy: { from: master }';
  return {
    harm: t`${replica.name} started with an empty store, and may have copied only the newest file of the log. Consumers cannot get the older messages from it.`,
    remedy: t`Give ${replica.name} the whole log before it starts, with "${copy}".`,
  };
}

/** The replicas that can be master because of a step: the one that it elects, or those that can succeed a stopped master. */
function successorsIn(member: SiteMember, { effects, members, state }: StepContext): SiteMember[] {
  const { group } = member;
  if (group === null || state.modeOf(member) !== 'elected' || !state.runs(member)) return [];
  const { master } = state.group(group);
  if (effects.record === 'elects') return member === master ? [] : [member];
  const candidates = state.running(group).filter((replica) => replica !== master && !state.isLearner(replica));
  // The plan does not show which broker has the id that the command names.
  if (isElectionCommand(effects)) return candidates;
  const stopsMaster = effects.process === 'stops' && member === master && state.canElect;
  return stopsMaster ? candidates.filter((replica) => !members.includes(replica)) : [];
}

const isElectionCommand = ({ adminArguments }: StepContext['effects']): boolean =>
  adminArguments?.[0]?.toLowerCase() === 'electmaster';

export const isElection = (effects: StepContext['effects']): boolean =>
  effects.record === 'elects' || isElectionCommand(effects);

const successorRule = (
  id: string,
  about: string,
  check: (successor: SiteMember, step: StepContext) => StepOrderMistake | null,
): OrderRule => ({
  id,
  about,
  check: (member, step) =>
    successorsIn(member, step)
      .map((successor) => check(successor, step))
      .find(Boolean) ?? null,
});

export const successorRules: readonly OrderRule[] = [
  successorRule(
    'partial-log',
    'A replica becomes master although it may lack the older files of the log.',
    (it, step) => partialLogMistake(it, step.state),
  ),
  successorRule(
    'unbuilt-queues',
    'A refilled replica becomes master, and no step has shown that it has its log and its queues.',
    (successor, { state }) =>
      state.of(successor).isRefilling
        ? {
            harm: t`${successor.name} can become master here. It joins the SyncStateSet before it has its log and its queues, so it can refuse writes or lose messages.`,
            remedy: t`Add "wait: queues built" for it before this step.`,
          }
        : null,
  ),
  successorRule(
    'uncopied-topics',
    'A master is replaced just after it got a topic or a consumer group.',
    ({ name, group }, { state, number }) =>
      state.group(group!).lastTableChange === number - 1 && number > 1
        ? {
            harm: t`${name} can become master here, before it has copied the topic or the consumer group of the previous step.`,
            remedy: t`Add "wait: topics known" before this step.`,
          }
        : null,
  ),
];

export const laggingElectionRule: OrderRule = successorRule(
  'lagging-election',
  'A slave is elected, although its master does not wait for it and no step has shown that it has caught up.',
  ({ name, group }, { state }) =>
    state.isSynchronous(group!) || state.isCompared(group!)
      ? null
      : {
          harm: t`The master of ${group} does not wait for ${name}. The messages that ${name} lacks are lost with this election.`,
          remedy: t`Add "forbid writes: replicas" and "wait: caught up" before this step.`,
        },
);

export const learnerElectionRule: OrderRule = {
  id: 'learner-elected',
  about: 'A learner is to be elected.',
  check(member, { effects, state }) {
    if (member.group === null || !isElection(effects)) return null;
    const slaves = state.running(member.group).filter((replica) => replica !== state.group(member.group!).master);
    const meant = effects.record === 'elects' ? [member] : slaves;
    if (meant.length === 0 || !meant.every((replica) => state.isLearner(replica))) return null;
    return {
      harm: t`${meant[0]!.name} is a learner, which no master waits for. The election fails or, if it is unclean, loses messages.`,
      remedy: t`Restart it without asyncLearner, and wait until it is in the SyncStateSet.`,
    };
  },
};
