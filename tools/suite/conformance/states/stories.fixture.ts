// The stories on which the states are tried. Those for the states that are hard to make false are in
// `broken-stories.fixture.ts`.
import { brokenStories } from './broken-stories.fixture.ts';
import { modes, patientRaft, startStep } from './cells.fixture.ts';
import {
  createDeletedTopicAgain,
  replaceSlaveWithEmptyBroker,
  wipeWritePermissionOnLastNamesrv,
} from './damage.fixture.ts';
import type { Story } from './story.fixture.ts';

/** The states that hold once a replica has copied from its master. */
const copied = [
  'has the topic of the producers',
  'has these topics',
  'has all of those topics',
  'has that offset',
  'has that consumer group in POP mode',
  'forbids that consumer group to read',
  'has these topics and consumer groups',
  'returns every acknowledged message',
  "has the master's log",
  'is in the SyncStateSet',
  'counts as alive',
  'stays registered',
  'has an epoch list that ends with the epoch of the master',
];
const compared = [
  'keeps these topics and consumer groups',
  'has the offset that the operator set',
  'returns the same messages',
  'has the same epochs and the same log',
  'has caught up',
  'reports the same log end to the controllers',
  'keeps the earlier entries of the epoch list',
];
const onlyOfMaster = [
  'is the master',
  'stays listed as master',
  'stays master',
  'returns the messages of these topics',
  'counts only the connections of its slaves',
  'finds messages by key',
];
const outsideTheSet = ['leaves the SyncStateSet', 'stays outside the SyncStateSet', 'counts as dead'];
/** These are inconclusive if their subject turns out to be the master alone. */
export const comparisons = [
  "has the master's log",
  'returns the same messages',
  'has the same epochs and the same log',
  'has caught up',
  'reports the same log end to the controllers',
];
const beginsAtFirstFile = "has a log that begins at the first file of the master's log";

const copies: Story = {
  name: 'a healthy group, and then an empty slave',
  modes,
  stages: [
    {
      steps: [
        'brokers with enableLmq=true',
        'brokers with enableMultiDispatch=true',
        'the requests between brokers and controllers are recorded',
        startStep,
        'the master changes 1 times under traffic',
        'a topic with messages is deleted',
        'a queue whose messages the slave has copied',
        'topics are created and get a message each',
        'topics and consumer groups are created',
        '10 topics are created',
        'a consumer group of a light message queue commits an offset',
        'an operator switches a consumer group to POP',
        'an operator forbids a consumer group to read',
        'an operator sets a consumer group back',
        'a slave restarts',
        'the group is online',
      ],
      holds: {
        'every replica': [
          ...copied,
          'lacks the deleted topic',
          'sends heartbeats to every controller',
          'has only whole messages in its log',
          'has its epochs in its epoch file',
          'has only one broker id',
          'keeps no threads for closed HA connections',
        ],
        'the master': [
          ...onlyOfMaster,
          'appends to that queue',
          'refuses a message that is larger than a commit log file',
        ],
        'every slave': ['is a slave', 'refuses messages', beginsAtFirstFile],
        'the controllers': [
          'forms one group with one leader',
          'has the same log',
          'has files under controllerStorePath',
          'reports every replica as in sync',
        ],
        'every NameServer': ['returns the same routes', 'returns a route for producers'],
      },
      fails: {
        'the master': ['is a slave', 'refuses messages', ...outsideTheSet],
        'every slave': [
          ...onlyOfMaster,
          ...outsideTheSet,
          'appends to that queue',
          'has a new broker id, and its old one counts as dead',
        ],
        'the controllers': ['has no leader', 'stays out of the group', 'knows no broker of the group'],
        'every NameServer': ['runs no controller', 'lists no writable queue'],
      },
    },
    {
      holds: { 'the master': ['acknowledges single sends within a second'] },
      fails: { 'every slave': ['acknowledges single sends within a second'] },
    },
    { steps: ['producers stop'], holds: { 'every replica': compared } },
    {
      damage: [wipeWritePermissionOnLastNamesrv],
      fails: { 'every NameServer': ['returns the same routes'] },
      says: { 'returns the same routes': /perm: 6.*perm: 4/ },
    },
    {
      steps: ['an operator wipes the write permission of the group'],
      holds: { 'every NameServer': ['lists no writable queue'] },
      fails: { 'every NameServer': ['returns a route for producers'] },
    },
    {
      damage: [replaceSlaveWithEmptyBroker, createDeletedTopicAgain],
      fails: {
        'the slave': [...copied, ...compared, 'is a slave', beginsAtFirstFile],
        'every replica': ['lacks the deleted topic'],
        'the controllers': ['reports every replica as in sync'],
      },
      says: { 'lacks the deleted topic': /Last seen: true/ },
    },
  ],
};

const failover: Story = {
  name: 'a lost slave, and a failover',
  modes: ['elected'],
  stages: [
    {
      steps: [
        'the requests between brokers and controllers are recorded',
        startStep,
        'an operator elects a slave',
        'the group is online',
      ],
      holds: { 'the controllers': ['has recorded that replica as master'] },
    },
    {
      steps: ['a slave is paused'],
      holds: {
        'the slave': [
          'leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before',
          'counts as dead after controllerHeartBeatTimeoutMills, not before',
          'leaves the SyncStateSet',
          'counts as dead',
        ],
      },
    },
    {
      holds: { 'the slave': ['stays outside the SyncStateSet', 'left the SyncStateSet meanwhile'] },
      fails: { 'a slave': ['left the SyncStateSet meanwhile'] },
    },
    {
      steps: ['the slave comes back', 'the group is online', 'a slave has a slow disk'],
      holds: { 'the controllers': ['has the same master, epochs and SyncStateSet as before'] },
      fails: {
        'the slave': [
          'leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before',
          'counts as dead after controllerHeartBeatTimeoutMills, not before',
        ],
      },
    },
    {
      steps: ['the slave comes back', 'the master is killed', 'another replica becomes master and accepts writes'],
      holds: {
        'the new master': ['is elected', 'is notified of the election'],
        'the old master': ['is not notified of the election'],
        'the controllers': ['elects a running replica from the former SyncStateSet'],
      },
      fails: {
        'a slave': ['is elected'],
        'the new master': ['is not notified of the election'],
        'the controllers': ['has the same master, epochs and SyncStateSet as before'],
      },
    },
    {
      steps: ['the old master comes back as a slave'],
      holds: { 'every slave': ['is a slave', 'is in the SyncStateSet'] },
      fails: {
        'the old master': ['is notified of the election'],
        'the controllers': ['has recorded that replica as master'],
      },
    },
    {
      steps: ['a slave restarts without its data'],
      holds: { 'the slave': ['has a new broker id, and its old one counts as dead'] },
    },
    { fails: { 'the slave': ['has only one broker id'] } },
    {
      steps: ['2 controllers are killed'],
      holds: { 'the controller that is left': ['has no leader'] },
      fails: { 'the controller that is left': ['forms one group with one leader'] },
    },
    { holds: { 'the controller that is left': ['votes once in a term'] } },
  ],
};

const slowDisk: Story = {
  name: 'a slow disk, and a clock that jumps',
  modes,
  environment: patientRaft,
  stages: [
    {
      steps: ['brokers with controllerHeartBeatTimeoutMills=10000', startStep, 'the master has a slow disk'],
      fails: { 'the master': ['acknowledges only flushed messages'] },
      says: { 'acknowledges only flushed messages': /did not wait for the disk/ },
    },
    {
      steps: ['the master comes back', 'the master has a clock that jumps'],
      holds: { 'the master': ['stores messages with future timestamps'] },
    },
  ],
};

const readOnlyTopic: Story = {
  name: 'a read-only topic',
  modes,
  stages: [
    { steps: [startStep], fails: { 'every NameServer': ['continues to list no writable queue'] } },
    {
      steps: ['an operator makes the topic read-only'],
      holds: { 'every NameServer': ['continues to list no writable queue'] },
    },
  ],
};

export const stories: readonly Story[] = [copies, failover, slowDisk, readOnlyTopic, ...brokenStories];

/**
 * The states that need a cluster of their own in order to be true, in some mode at least. The built-in features have
 * one for each.
 */
export const provedByFeatures = [
  'stands in for the master',
  'gets each of these timer messages once',
  'lacks these topics and consumer groups, because brokers have no account',
  'lacks the topics and consumer groups that are not in its log, because brokers have no account',
  'withholds messages that no other broker has',
  'acknowledges only flushed messages',
  'acknowledges sends unevenly',
  'stores messages with future timestamps',
  "has a log that begins at the last file of the master's log",
  'stays out of the group',
  'refuses to start with its settings',
  'counts every running replica in its metrics',
  'knows no broker of the group',
  'runs no controller',
];
