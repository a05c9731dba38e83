// The records that every audit creates and changes as an operator would. No field keeps its default, because a server
// that loses such a field would still give the same answers.
import type { Operator } from '../../../../../reference-impl/client/operator.ts';
import type { SubscriptionGroup } from '../../../../../reference-impl/client/subscription-group.ts';
import { type Answers, fieldOf } from '../../../judge/answers.ts';
import { changedTopicName } from '../../checks/changed-topic.ts';
import type { StoredRecord } from './read-answers.ts';
import { deletedGroupRecord, groupRecord, offsetRecord, requestModeRecord, topicRecord } from './record-kinds.ts';

const changedGroup = 'GID_switchlab_changed';
/** Deliberately a suffix of `changedGroup`, to catch a broker that deletes the data of both groups. */
const deletedGroup = 'switchlab_changed';
export const deletedTopic = 'SwitchlabDeleted';
export const typedTopicName = 'SwitchlabTyped';

export const seededRecords = {
  topic: topicRecord(changedTopicName),
  typedTopic: topicRecord(typedTopicName),
  group: groupRecord(changedGroup),
  offset: offsetRecord(changedTopicName, changedGroup),
  requestMode: requestModeRecord(changedGroup),
  deleted: deletedGroupRecord(deletedGroup),
  deletedTopic: { ...topicRecord(deletedTopic), what: `the deleted topic ${deletedTopic}` },
} satisfies Record<string, StoredRecord>;

export type SeededRecordName = keyof typeof seededRecords;

export interface OperatorAction {
  readonly entry: SeededRecordName;
  /** @param hasRelease4 if true, the fields that release 4 would drop keep their defaults */
  readonly make: (operator: Operator, address: string, hasRelease4: boolean) => Promise<void>;
  /** Runs for each NameServer once the master has made the change. */
  readonly inNamesrv?: (operator: Operator, address: string) => Promise<void>;
  /** Computes the new answers from the previous ones. If absent, they are read from the master. */
  readonly expected?: (before: Answers) => Answers;
  /** No master waits for its slaves to have it. */
  readonly isByClient?: true;
  /** Release 4 does not support the request, or one of its fields. */
  readonly needsRelease5?: true;
}

/** Expects these fields to change wherever a response has them, and nothing else. */
const only =
  (changed: Readonly<Partial<Record<string, number>>>) =>
  (before: Answers): Answers =>
    Object.fromEntries(Object.entries(before).map(([path, value]) => [path, String(changed[fieldOf(path)] ?? value)]));

const gone = (): Answers => ({});

const topic =
  (topicName: string, writeQueueNums: number, attributes?: string): OperatorAction['make'] =>
  (operator, address) =>
    operator.createTopic(address, {
      topicName,
      readQueueNums: 6,
      writeQueueNums,
      perm: 7,
      topicFilterType: 'MULTI_TAG',
      topicSysFlag: 2,
      order: true,
      attributes,
    });

/** `attributes` stays empty, because each release accepts other keys, and some accept none. */
const groupFieldsOfRelease5: SubscriptionGroup['added'] = {
  consumeMessageOrderly: true,
  groupRetryPolicy: {
    type: 'EXPONENTIAL',
    customizedRetryPolicy: { next: [1_100, 2_200] },
    exponentialRetryPolicy: { initial: 3_300, max: 44_000, multiplier: 3 },
  },
  groupSysFlag: 1,
  consumeTimeoutMinute: 21,
  subscriptionDataSet: [{ topic: changedTopicName, expressionType: 'SQL92', expression: 'rank = 1', version: 8 }],
  attributes: {},
};

const group =
  (groupName: string, retryMaxTimes: number): OperatorAction['make'] =>
  (operator, address, hasRelease4) =>
    operator.createSubscriptionGroup(address, {
      groupName,
      consumeEnable: false,
      consumeFromMinEnable: false,
      consumeBroadcastEnable: false,
      retryQueueNums: 2,
      retryMaxTimes,
      brokerId: 4,
      whichBrokerWhenConsumeSlowly: 5,
      notifyConsumerIdsChangedEnable: false,
      added: hasRelease4 ? undefined : groupFieldsOfRelease5,
    });

const offset =
  (consumerGroup: string, value: number): OperatorAction['make'] =>
  (operator, address) =>
    operator.commitOffset(address, { topic: changedTopicName, consumerGroup, queueId: 0, offset: value });

const moveOffset = (value: number): OperatorAction => ({
  entry: 'offset',
  make: offset(changedGroup, value),
  // The table of offsets has the value under the id of its queue.
  expected: only({ consumerOffset: value, offset: value, 0: value }),
});

const requestMode: OperatorAction['make'] = (operator, address) =>
  operator.setRequestMode(address, {
    topic: changedTopicName,
    consumerGroup: changedGroup,
    mode: 'POP',
    popShareQueueNum: 3,
  });

/**
 * The change that is made just before all servers stop. It moves the offset forward, as a consumer does, so a broker
 * saves it only periodically and at a clean shutdown.
 */
export const changeBeforeRestart: OperatorAction = { ...moveOffset(12), isByClient: true };

/** The changes that check that a topic keeps its message type when a later update does not mention it. */
export const messageTypeActions: readonly OperatorAction[] = [
  { entry: 'typedTopic', make: topic(typedTopicName, 2, '+message.type=FIFO'), needsRelease5: true },
  { entry: 'typedTopic', make: topic(typedTopicName, 5), expected: only({ writeQueueNums: 5 }), needsRelease5: true },
];

/** Creates the records and then changes them. The offset is rewound twice, because slaves may copy a forward move late. */
export const operatorChangeActions: readonly OperatorAction[] = [
  { entry: 'topic', make: topic(changedTopicName, 2) },
  { entry: 'group', make: group(changedGroup, 3) },
  { entry: 'offset', make: offset(changedGroup, 20) },
  moveOffset(9),
  { entry: 'requestMode', make: requestMode, needsRelease5: true },
  { entry: 'deleted', make: group(deletedGroup, 3) },
  { entry: 'deletedTopic', make: topic(deletedTopic, 1) },
  { entry: 'deleted', make: offset(deletedGroup, 7), needsRelease5: true },
  { entry: 'deleted', make: offset(deletedGroup, 6), needsRelease5: true },
  {
    entry: 'deletedTopic',
    make: (operator, address) => operator.deleteTopic(address, deletedTopic),
    // Like `mqadmin`, delete the topic in the NameServers too: they keep topics that a broker stops registering.
    inNamesrv: (operator, address) => operator.deleteTopicInNamesrv(address, deletedTopic, null),
    expected: gone,
  },
  // Changing a topic makes the broker register again, which also publishes the deletions above.
  { entry: 'topic', make: topic(changedTopicName, 5), expected: only({ writeQueueNums: 5 }) },
  { entry: 'group', make: group(changedGroup, 7), expected: only({ retryMaxTimes: 7 }) },
  moveOffset(4),
  {
    entry: 'deleted',
    make: (operator, address) => operator.deleteSubscriptionGroup(address, deletedGroup, true),
    expected: gone,
  },
];
