// The precautions that known issues give for mqadmin commands.
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { t } from '../../../base/text/language.ts';
import { type PlannedAdminCall, resolvePlannedAdminCall, tableEntryOf } from '../commands/planned-call.ts';
import { hasKnownIssue } from '../script/release-ranges.ts';
import { groupsOf, type SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import { frozenTimersRule } from './process-rules.ts';
import type { StepOrderMistake } from './warning.ts';

const commandRule = (
  { id, about }: Pick<OrderRule, 'id' | 'about'>,
  commands: readonly string[],
  check: (call: PlannedAdminCall, step: StepContext) => StepOrderMistake | null,
): OrderRule => ({
  id,
  about,
  consequences: [],
  check(member, step) {
    const call = resolvePlannedAdminCall(step.effects.adminArguments!, member, step);
    return commands.includes(call.command.name) ? check(call, step) : null;
  },
});

export const splitRegistrationRule: OrderRule = {
  id: 'split-registration',
  about: 'Writes are forbidden on a release whose split registration leaves some routes writable.',
  consequences: [],
  check(member, { state }) {
    const { process } = state.of(member);
    if (process === null || !isSettingTrue(process.settings.enableSplitRegistration)) return null;
    if (!hasKnownIssue(process.target, 'split-registration-skips-topics')) return null;
    return {
      harm: t`${member.name} has enableSplitRegistration=true, so only some routes show the change, and producers keep sending to it.`,
      remedy: t`Turn split registration off first, with "mqadmin: updateBrokerConfig -b {address} -k enableSplitRegistration -v false".`,
    };
  },
};

/** Applies a verb's rule to the brokers on which `updateBrokerConfig` does what the verb does. */
const settingRule = (rule: OrderRule, wantedKey: string, wantedValue: string): OrderRule =>
  commandRule(rule, ['updateBrokerConfig'], ({ options, updated }, step) => {
    if (options.get('k') !== wantedKey || options.get('v') !== wantedValue) return null;
    const masters = updated.filter((broker) => step.state.group(broker.group!).master === broker);
    return masters.map((master) => rule.check(master, step)).find(Boolean) ?? null;
  });

export const commandRules: readonly OrderRule[] = [
  settingRule(frozenTimersRule, 'brokerRole', 'SLAVE'),
  settingRule(splitRegistrationRule, 'brokerPermission', '4'),
  commandRule(
    { id: 'live-promotion', about: 'A running slave is made master with updateBrokerConfig.' },
    ['updateBrokerConfig'],
    ({ options, updated }, { state }) => {
      const promotes = /^(brokerId=0|brokerRole=A?SYNC_MASTER)$/.test(`${options.get('k')}=${options.get('v')}`);
      const isSlave = (broker: SiteMember) =>
        state.runs(broker) && state.modeOf(broker) === 'fixed' && !state.runsAsFixedMaster(broker);
      const slave = promotes ? updated.find(isSlave) : undefined;
      if (slave === undefined) return null;
      return {
        harm: t`${slave.name} becomes master without a restart, and gives new messages the queue offsets of old ones.`,
        remedy: t`Stop it, "set" brokerRole and brokerId, and start it.`,
      };
    },
  ),
  commandRule(
    {
      id: 'busy-topic',
      about: 'A topic is deleted while producers can send to it, or before the slaves have its messages.',
    },
    ['deleteTopic'],
    ({ options, reached }, { state, groups }) => {
      const topic = options.get('t')!;
      // A topic that the plan has closed, or has created for a probe, has no producers.
      if (state.topics.has(topic)) return null;
      const isBehind = (group: string) => state.running(group).length > 1 && !state.isCompared(group);
      if (!groupsOf(reached).some((group) => state.isOpen(group)) && !groups.some(isBehind)) return null;
      return {
        harm: t`Messages of ${topic} can still reach a replica after its deletion. That can crash the broker, or bring the deleted messages back after a failover.`,
        remedy: t`Stop the producers with "load: off", or close the topic with "mqadmin: updateTopic" and -p 4. Then add "wait: caught up".`,
      };
    },
  ),
  commandRule(
    {
      id: 'kept-on-slaves',
      about: 'A topic or a consumer group is created again, although only the masters deleted it.',
    },
    ['updateTopic', 'updateSubGroup'],
    (call, { state }) => {
      const [keeper] = state.undeleted.get(tableEntryOf(call)!) ?? [];
      if (keeper === undefined) return null;
      return {
        harm: t`The earlier deletion did not reach ${keeper.name}. After a failover, its old queues or offsets hide new messages.`,
        remedy: t`Delete on every slave too: a consumer group with deleteSubGroup -b, and a topic in a "run" step that calls deleteTopicInBroker of the admin API.`,
      };
    },
  ),
  commandRule(
    { id: 'cleaned-broker', about: 'The controllers are made to forget a broker that runs.' },
    ['cleanBrokerMetadata'],
    ({ options }, { state }) => {
      const replicas = state.site.replicas(options.get('bn')!);
      const areAllAlive = replicas.every((replica) => state.runs(replica) && state.modeOf(replica) === 'elected');
      if (!options.has('b') || !areAllAlive) return null;
      return {
        harm: t`Every broker of ${options.get('bn')} runs. A master that is removed stays master, and its SyncStateSet can no longer change.`,
        remedy: t`Retire the broker before this step.`,
      };
    },
  ),
];
