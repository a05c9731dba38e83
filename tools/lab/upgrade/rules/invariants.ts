// Invariants that must hold for the whole cluster after every step of a plan. Downtime is announced, and not reported
// as a mistake, if the cluster cannot avoid it or the plan declares it by stopping the producers.
import { t } from '../../../base/text/language.ts';
import { type PlannedState, permitsWrites, usesOldControllerFormat } from '../state/planned-state.ts';
import { type SiteMember, hostsController } from '../site.ts';
import { registersWith, runningNamesrvs } from '../state/registrations.ts';
import type { StepContext } from '../state/step-context.ts';
import type { PlanRule, PlanRuleViolation } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';

export interface PlanInvariant extends PlanRule {
  holds(state: PlannedState): boolean;
  /**
   * Describes the mistake, given the state after the step that broke the invariant. Returns null if the downtime is
   * planned.
   */
  mistake(step: StepContext): StepOrderMistake | null;
}

const namesOf = (members: readonly SiteMember[]) => members.map(({ name }) => name).join(', ');
const allGroups = ({ site }: PlannedState) => [...site.groups(false), ...site.groups(true)];
const openGroups = (state: PlannedState) => allGroups(state).filter((group) => state.isOpen(group));

function unregisteredBroker(state: PlannedState): SiteMember | undefined {
  const namesrvs = runningNamesrvs(state);
  if (namesrvs.length === 0) return undefined;
  const isRegistered = (broker: SiteMember) => namesrvs.some((namesrv) => registersWith(broker, namesrv, state));
  return state.site.brokers.find((broker) => state.runs(broker) && !isRegistered(broker));
}

export const planInvariants: readonly PlanInvariant[] = [
  {
    id: 'no-writable-group',
    about: 'None of several groups accepts writes, although producers run.',
    consequences: [],
    holds: (state) => !state.hasProducers || allGroups(state).some((group) => state.sendsTo(group) === 'acknowledged'),
    mistake({ state, groups }) {
      const wasWritable = (group: string) =>
        state.site.replicas(group).some((replica) => permitsWrites(state.initialOf(replica).settings));
      const writable = state.site.groups(false).filter(wasWritable);
      if (writable.length < 2) return null;
      const earlier = writable.find((group) => !groups.includes(group));
      const remedy =
        earlier === undefined
          ? t`Handle one group at a time, in a block "for: each group".`
          : t`Finish one group at a time: ${earlier} must accept writes again before this step.`;
      return {
        harm: t`No group accepts writes after this step, so every send fails.`,
        remedy: t`${remedy} If the whole cluster is meant to be down, stop the producers first, with "load: off".`,
      };
    },
  },
  {
    id: 'last-nameserver',
    about: 'All of several NameServers are stopped while brokers accept writes.',
    consequences: ['left-incomplete'],
    holds: (state) => state.site.namesrvs.some((namesrv) => state.runs(namesrv)),
    mistake({ state, members, number }) {
      if (state.site.namesrvs.length < 2 || openGroups(state).length === 0) return null;
      return {
        harm: t`No NameServer runs after this step, so a client that starts or needs a new route fails.`,
        remedy: t`Start each NameServer before the next one stops, in a block "for: each NameServer".`,
        proof: { condition: 'another serves', members, step: number },
      };
    },
  },
  {
    id: 'no-nameserver',
    about: 'NameServers run, but a running broker lists none of them.',
    consequences: ['left-unregistered'],
    holds: (state) => unregisteredBroker(state) === undefined,
    mistake: ({ state }) => ({
      harm: t`${unregisteredBroker(state)!.name} registers with no NameServer, so clients cannot find it.`,
      remedy: t`Before this step, restart every broker with a namesrvAddr that lists a NameServer that runs.`,
    }),
  },
  {
    id: 'controller-majority',
    about: 'Three or more controllers lose their majority while brokers in controller mode accept writes.',
    consequences: ['no-successor', 'no-controller', 'endless-wait', 'left-incomplete'],
    holds: (state) => state.canElect,
    mistake({ state, members }) {
      const controllers = state.site.withControllerAddress.filter(hostsController);
      const original = controllers.filter(({ joins }) => !joins);
      const size = original.length > 0 ? original.length : controllers.length;
      const isNeeded = openGroups(state).some((group) => state.modeOf(state.group(group).master) === 'elected');
      if (size < 3 || !isNeeded || mustStartAfresh(state)) return null;
      const missing = controllers.filter(
        (member) =>
          !members.includes(member) &&
          !member.joins &&
          !state.runningControllers.some(({ controllerAddress }) => controllerAddress === member.controllerAddress),
      );
      return {
        harm: t`Only ${state.runningControllers.length} of ${size} controllers run after this step. Without a majority, no group can fail over.`,
        remedy:
          missing.length === 0
            ? t`Stop one controller at a time, and start it before the next one stops, in a block "for: each controller".`
            : t`Start the controller of ${namesOf(missing)} before this step, so that only one is down at a time.`,
      };
    },
  },
  {
    id: 'controller-records',
    about: 'A majority of the controllers lacks the records of running groups.',
    holds: (state) => state.hasRecords,
    mistake({ state, effects, members }) {
      const isKnown = (broker: SiteMember) => state.runs(broker) && state.modeOf(broker) === 'elected';
      if (!state.site.brokers.some(isKnown) || mustStartAfresh(state)) return null;
      const harm = t`After this step, a majority of the controllers lacks the record of each group's master and epoch. No group can fail over, and a broker that restarts can become master with a shorter log.`;
      if (effects.process !== 'starts')
        return {
          harm,
          remedy: t`Keep the controllers' stores. To rebuild one, empty only that one while the others run.`,
        };
      const isNew = members.every(
        ({ controllerAddress }) =>
          !state.site.controllers.some((old) => !old.joins && old.controllerAddress === controllerAddress),
      );
      const remedy = isNew
        ? t`Start a controller that has the data first, and then the new ones, one at a time.`
        : t`Before this step, set controllerStorePath to the folder that has the controller's data.`;
      return { harm, remedy };
    },
  },
];

/** Controllers up to 5.1.0 cannot pass their records to a later release, so all of them are replaced at once. */
const mustStartAfresh = (state: PlannedState) =>
  state.site.members.some((member) => state.initialOf(member).hasOldRecords) && !usesOldControllerFormat(state.site.to);

/**
 * Returns a violation for each invariant that this step has broken.
 * @param held the invariants that held before the step
 */
export function brokenInvariants(held: readonly PlanInvariant[], step: StepContext): PlanRuleViolation[] {
  return held.flatMap((rule) => {
    const mistake = rule.holds(step.state) ? null : rule.mistake(step);
    return mistake === null ? [] : { rule, mistake, number: step.number, groups: [] };
  });
}
