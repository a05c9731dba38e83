import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { subscriptionGroupDefaults } from '../../assertions/metadata/copied-tables.ts';
import { changedTopicName } from '../../assertions/checks/changed-topic.ts';

const changedGroup = 'GID_switchlab_changed';
/** Deliberately a suffix of `changedGroup`, to catch a broker that deletes the data of both groups. */
const deletedGroup = 'switchlab_changed';
export const deletedTopic = 'SwitchlabDeleted';
export const typedTopicName = 'SwitchlabTyped';

interface Entry {
  readonly what: string;
  read(operator: Operator, address: string): Promise<string>;
}

const offsetOf =
  (groupName: string): Entry['read'] =>
  async (operator, address) => {
    const { queues } = await operator.consumeStats(address, groupName, changedTopicName);
    return String(queues.find(({ queue }) => queue.queueId === 0)?.consumerOffset ?? 'none');
  };

const presence = (config: object | undefined): string => (config === undefined ? 'none' : 'there');

const topicEntry = (topicName: string): Entry => ({
  what: `the topic ${topicName}`,
  async read(operator, address) {
    const config = (await operator.topicConfigs(address))[topicName];
    if (config === undefined) return 'none';
    const { writeQueueNums, perm, order = false, attributes = {} } = config;
    return `writeQueueNums=${writeQueueNums} perm=${perm} order=${order} ${JSON.stringify(attributes).replaceAll(/["{}]/g, '')}`.trimEnd();
  },
});

export const metadataEntries = {
  topic: topicEntry(changedTopicName),
  typedTopic: topicEntry(typedTopicName),
  group: {
    what: `the consumer group ${changedGroup}`,
    async read(operator, address) {
      const config = (await operator.subscriptionGroups(address))[changedGroup];
      if (config === undefined) return 'none';
      const { retryMaxTimes, retryQueueNums, consumeBroadcastEnable } = config;
      return `retryMaxTimes=${retryMaxTimes} retryQueueNums=${retryQueueNums} consumeBroadcastEnable=${consumeBroadcastEnable}`;
    },
  },
  offset: { what: `the offset of the consumer group ${changedGroup}`, read: offsetOf(changedGroup) },
  deleted: {
    what: `the deleted consumer group ${deletedGroup}`,
    async read(operator, address) {
      const config = (await operator.subscriptionGroups(address))[deletedGroup];
      return `${presence(config)}, offset=${await offsetOf(deletedGroup)(operator, address)}`;
    },
  },
  deletedTopic: {
    what: `the deleted topic ${deletedTopic}`,
    read: async (operator, address) => presence((await operator.topicConfigs(address))[deletedTopic]),
  },
} satisfies Record<string, Entry>;

export type MetadataEntryName = keyof typeof metadataEntries;

export interface OperatorAction {
  readonly entry: MetadataEntryName;
  readonly make: (operator: Operator, address: string) => Promise<void>;
  /** Runs for each NameServer once the master has made the change. */
  readonly inNamesrv?: (operator: Operator, address: string) => Promise<void>;
  /** Computes the entry's new value from its previous value. If absent, the new value is read from the master. */
  readonly expected?: (before: string) => string;
  /** Release 4 does not support the request, or one of its fields. */
  readonly needsRelease5?: true;
}

const topic = (queues: number, attributes?: string, topicName = changedTopicName): OperatorAction['make'] => {
  const config = { topicName, readQueueNums: queues, writeQueueNums: queues, perm: 6, order: true };
  return (operator, address) => operator.createTopic(address, { ...config, attributes });
};
const group = (retryMaxTimes: number): OperatorAction['make'] => {
  const groupSettings = { groupName: changedGroup, retryMaxTimes, retryQueueNums: 2, consumeBroadcastEnable: false };
  return (operator, address) =>
    operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, ...groupSettings });
};
const offset =
  (value: number, consumerGroup = changedGroup): OperatorAction['make'] =>
  (operator, address) =>
    operator.commitOffset(address, { topic: changedTopicName, consumerGroup, queueId: 0, offset: value });

/** The change that is made just before all servers stop. A broker must persist it during a clean shutdown. */
export const changeBeforeRestart: OperatorAction = { entry: 'offset', make: offset(3), expected: () => '3' };

const withFiveQueues = (before: string) => before.replace('writeQueueNums=2', 'writeQueueNums=5');

/** The changes that check that a topic keeps its message type when a later update does not mention it. */
export const messageTypeActions: readonly OperatorAction[] = [
  { entry: 'typedTopic', make: topic(2, '+message.type=FIFO', typedTopicName), needsRelease5: true },
  { entry: 'typedTopic', make: topic(5, undefined, typedTopicName), expected: withFiveQueues, needsRelease5: true },
];

/**
 * The metadata changes that the audit makes: it creates entries and then changes them. The offset is rewound twice,
 * because slaves may copy a forward move late.
 */
export const operatorChangeActions: readonly OperatorAction[] = [
  { entry: 'topic', make: topic(2) },
  { entry: 'group', make: group(3) },
  { entry: 'offset', make: offset(20) },
  { entry: 'offset', make: offset(9), expected: () => '9' },
  {
    entry: 'deleted',
    make: (operator, address) =>
      operator.createSubscriptionGroup(address, { ...subscriptionGroupDefaults, groupName: deletedGroup }),
  },
  { entry: 'deletedTopic', make: topic(1, undefined, deletedTopic) },
  { entry: 'deleted', make: offset(7, deletedGroup), needsRelease5: true },
  { entry: 'deleted', make: offset(6, deletedGroup), needsRelease5: true },
  {
    entry: 'deletedTopic',
    make: (operator, address) => operator.deleteTopic(address, deletedTopic),
    // Like `mqadmin`, delete the topic in the NameServers too: they keep topics that a broker stops registering.
    inNamesrv: (operator, address) => operator.deleteTopicInNamesrv(address, deletedTopic, null),
    expected: () => 'none',
  },
  // Changing a topic makes the broker register again, which also publishes the deletions above.
  { entry: 'topic', make: topic(5), expected: withFiveQueues },
  { entry: 'group', make: group(7), expected: (before) => before.replace('retryMaxTimes=3', 'retryMaxTimes=7') },
  { entry: 'offset', make: offset(4), expected: () => '4' },
  {
    entry: 'deleted',
    make: (operator, address) => operator.deleteSubscriptionGroup(address, deletedGroup, true),
    expected: () => 'none, offset=0',
  },
];
