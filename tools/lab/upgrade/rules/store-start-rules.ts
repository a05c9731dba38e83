// The rules about what a broker's store holds when the broker starts.
import { t } from '../../../base/text/language.ts';
import type { SiteMember } from '../site.ts';
import { type PlannedState, usesOldControllerFormat } from '../state/planned-state.ts';
import { becomesMasterOnStart } from '../state/transitions.ts';
import { brokerStartRule } from './broker-start-rule.ts';
import type { OrderRule } from './order-rule.ts';
import { partialLogMistake } from './successor-rules.ts';

/** Whether a broker starts in controller mode, in a group that the controllers know. */
const rejoins = (member: SiteMember, state: PlannedState): boolean =>
  state.modeOf(member) === 'elected' && state.group(member.group!).isRecorded;

export const storeStartRules: readonly OrderRule[] = [
  brokerStartRule(
    'foreign-identity',
    'A broker starts in controller mode with the brokerIdentity of another.',
    ({ name, identity }, { state }, member) =>
      state.modeOf(member) === 'elected' &&
      identity !== null &&
      identity !== member && {
        harm: t`${name} starts with the broker id of ${identity.name}. The controllers take the two for one broker, so both can be master.`,
        remedy: t`Leave brokerIdentity out of the copy: use "clear: { except: [brokerIdentity] }" and "seed", or "delete" that file before this step.`,
      },
  ),
  brokerStartRule(
    'stale-epochs',
    'A broker starts with epochs that the controllers no longer count from.',
    ({ name, group, epochsOf, hasStaleEpochs }, { state }, member) => {
      if (epochsOf === null || state.modeOf(member) !== 'elected') return false;
      if (!state.group(group).isRecorded)
        return {
          harm: t`The controllers no longer know ${group}, so they count its epochs from 1 again. ${name} still has the old ones, and can truncate its log.`,
          remedy: t`Keep the controllers' stores. If they must start afresh, add "set leftovers aside: replicas" before this step.`,
        };
      return (
        hasStaleEpochs && {
          harm: t`${name} still has the epochs of an earlier time in controller mode, and can truncate its log.`,
          remedy: t`Before the group enters controller mode again, add "set leftovers aside: replicas" and "forget group: master".`,
        }
      );
    },
  ),
  brokerStartRule(
    'epochs-in-use',
    'A broker stays in controller mode, and starts with a log but without the epoch file of that log.',
    ({ name, needsEpochs, epochsOf, logOf }, { state }, member) =>
      rejoins(member, state) &&
      needsEpochs &&
      epochsOf !== logOf && {
        harm: t`Without its epochs, ${name} cannot tell where its log agrees with the other replicas, so the logs can diverge.`,
        remedy: t`Keep or copy the epoch file together with the commit log, or unset enableControllerMode before this step.`,
      },
  ),
  brokerStartRule(
    'lost-identity',
    'The last master of a group starts in controller mode without its brokerIdentity.',
    ({ name, group, identity, target, store }, { state }, member) =>
      rejoins(member, state) &&
      !usesOldControllerFormat(target) &&
      identity === null &&
      store !== 'empty' &&
      state.group(group).master === member && {
        harm: t`${name} gets a new broker id, and the controllers elect only the old ones. ${group} can stay without a master.`,
        remedy: t`Keep brokerIdentity. If the group has left controller mode meanwhile, add "forget group: master" before this step.`,
      },
  ),
  brokerStartRule(
    'queues-without-log',
    'A broker starts in controller mode with its consume queues, but without its commit log.',
    ({ name, store, hasQueues }, { state }, member) =>
      state.modeOf(member) === 'elected' &&
      store === 'empty' &&
      hasQueues && {
        harm: t`${name} copies the log again, but leaves the older messages out of its queues. Consumers miss them once it is master.`,
        remedy: t`Remove the queues too: use "clear: { except: [config, brokerIdentity] }" and "seed".`,
      },
  ),
  brokerStartRule(
    'stale-replica',
    'A replica that has lost messages starts while its group has no master, and the SyncStateSet may still list it.',
    ({ name, group, identity, hasLostLog, isAligned }, { state }, member) => {
      if (!rejoins(member, state) || state.hasMaster(group) || state.isDrained(group)) return false;
      const { master } = state.group(group);
      return (
        hasLostLog &&
        !isAligned &&
        identity === member &&
        master !== member && {
          harm: t`The controllers can elect ${name}, whose log a step has removed or replaced. The other replicas then discard the messages that it lacks.`,
          remedy: t`Start ${master.name} first, in a step of its own.`,
        }
      );
    },
  ),
  brokerStartRule(
    'partial-log',
    'A replica becomes master although it may lack the older files of the log.',
    (_, { state }, member) => becomesMasterOnStart(member, state) && (partialLogMistake(member, state) ?? false),
  ),
];
