// The stories in which a cluster is damaged, misconfigured or built with defects, in order to make particular states
// false.
import { modes, patientRaft, startStep, withOneController, withSecondGroup } from './cells.fixture.ts';
import * as damage from './damage.fixture.ts';
import * as defects from './defects.fixture.ts';
import type { Stage, Story } from './story.fixture.ts';

const smallFiles = 'brokers with mappedFileSizeCommitLog=1048576';
const withholds = 'withholds messages that no other broker has';
const keepsId = 'has the same broker id at its new address';

/** The part of a stage that expects these states to be false of `who`, each with this failure. */
function falseOf(who: string, says: Readonly<Record<string, RegExp>>): Pick<Stage, 'fails' | 'says'> {
  return { fails: { [who]: Object.keys(says) }, says };
}

const damagedFiles: Story = {
  name: 'a long log, damaged files, and a slave that moves',
  modes: ['elected'],
  stages: [
    {
      steps: [
        smallFiles,
        startStep,
        'producers that send large messages as fast as they can',
        'the master writes 2048 KiB',
        'the large messages stop',
        'a slave restarts',
        'the group is online',
      ],
      ...falseOf('every slave', { "has a log that begins at the last file of the master's log": /begins at 0,/ }),
    },
    { steps: ['a slave restarts at another address'], holds: { 'the slave': [keepsId] } },
    falseOf('the master', { [keepsId]: /still has its first address/ }),
    {
      damage: [damage.emptyEpochFiles, damage.garbleFirstMessages],
      ...falseOf('every replica', {
        'has its epochs in its epoch file': /"stored":\[\]/,
        'has only whole messages in its log': /should end with a whole message/,
      }),
    },
    {
      damage: [damage.garbleLogOfFollowingController],
      ...falseOf('the controllers', { 'has the same log': /different entries|do not converge/ }),
    },
  ],
};

const longFixedLog: Story = {
  name: 'a long log that the slaves have copied whole',
  modes: ['fixed'],
  stages: [
    {
      steps: [
        smallFiles,
        startStep,
        'producers that send large messages as fast as they can',
        'the scenario waits until 100 more messages are acknowledged',
        'the large messages stop',
        'producers stop',
        'a slave restarts',
        'the group is online',
      ],
      ...falseOf('every slave', { "has a log that begins at the last file of the master's log": /begins at 0,/ }),
    },
  ],
};

const access: Story = {
  name: 'brokers with an account, and a user who may send',
  modes,
  stages: [
    {
      steps: [
        'brokers with access control',
        startStep,
        'a user on every broker who can read the topic but not send to it',
        'topics and consumer groups are created',
      ],
      holds: { 'the master': ['lets this user read but not send'] },
      ...falseOf('every replica', {
        'lacks these topics and consumer groups, because brokers have no account': /nothing keeps slaves from copying/,
        'lacks the topics and consumer groups that are not in its log, because brokers have no account':
          /nothing keeps slaves from copying/,
      }),
    },
    {
      damage: [damage.letReaderSend],
      ...falseOf('the master', { 'lets this user read but not send': /should refuse the user's sends/ }),
    },
  ],
};

const noActingMaster: Story = {
  name: 'slaves that neither stand in nor forward',
  modes: ['fixed'],
  topology: withSecondGroup,
  stages: [
    {
      steps: ['brokers with enableSlaveActingMaster=true', startStep],
      ...falseOf('the master', { 'stands in for the master': /is the master itself/ }),
    },
    {
      steps: [
        'timer messages that the slave has copied',
        'the master is killed',
        'these timer messages become overdue',
      ],
      fails: {
        'every slave': ['stands in for the master'],
        'the master of the other group': ['gets each of these timer messages once'],
      },
      says: {
        'stands in for the master': /routes have broker-a-\d as master/,
        'gets each of these timer messages once': /timer/,
      },
    },
  ],
};

const loneMaster: Stage = {
  steps: [startStep, '2 slaves are killed', '6 seconds pass'],
  ...falseOf('the master', { [withholds]: /delivers no unreplicated message: no longer/ }),
};

const loneFixedMaster: Story = { name: 'a master without slaves', modes: ['fixed'], stages: [loneMaster] };

const uncleanElection: Story = {
  name: 'a master without slaves, and an unclean election',
  modes: ['elected'],
  stages: [
    { steps: ['controllers with enableElectUncleanMaster=true'] },
    loneMaster,
    {
      steps: ['the master is killed', 'the slave comes back'],
      ...falseOf('the controllers', {
        'elects a running replica from the former SyncStateSet': /was elected, but was not in the SyncStateSet/,
      }),
    },
  ],
};

const loneLeader: Story = {
  name: 'a leader without followers that delivers everything',
  modes: ['dledger'],
  defects: defects.planted('lonely-controller-goes-on-leading'),
  stages: [
    { steps: ['brokers with readUnCommitted=true'] },
    loneMaster,
    {
      // The first restart costs it its role, so the second is a fault of a slave.
      steps: ['the last broker restarts', '2 seconds pass', 'the last broker restarts'],
      ...falseOf('the last broker', { [withholds]: /delivers no unreplicated message: no longer/ }),
    },
  ],
};

const defectiveBrokers: Story = {
  name: 'brokers with defects',
  modes,
  environment: patientRaft,
  defects: [
    defects.heartbeatsSkipAController,
    defects.largeMessagesAreCutShort,
    defects.clockIsIgnored,
    defects.sendsWaitForNoReplica,
    defects.haConnectionsLeakThreads,
  ],
  stages: [
    {
      steps: [
        smallFiles,
        'the requests between brokers and controllers are recorded',
        startStep,
        'the master has a clock that jumps',
      ],
      fails: {
        'every replica': ['sends heartbeats to every controller'],
        'the master': [
          'refuses a message that is larger than a commit log file',
          'stores messages with future timestamps',
        ],
      },
      says: {
        'sends heartbeats to every controller': /Last seen: \["controller-[12]"/,
        'refuses a message that is larger than a commit log file': /were not refused/,
        'stores messages with future timestamps': /future timestamp: not within .* Last seen: -?\d/,
      },
    },
    {
      steps: ['the master has network jitter'],
      ...falseOf('the master', { 'acknowledges sends unevenly': /were not delayed|send latency varies/ }),
    },
    falseOf('the first replica', { 'keeps no threads for closed HA connections': /keeps no thread .* Last seen: \d/ }),
  ],
};

const defectiveControllers: Story = {
  name: 'controllers with defects',
  modes: ['elected'],
  defects: [...defects.planted('new-port-not-recorded', 'candidate-forgets-its-own-vote'), defects.storePathIsIgnored],
  stages: [
    { steps: [startStep], ...falseOf('the controllers', { 'has files under controllerStorePath': /has no file/ }) },
    {
      steps: ['a slave restarts at another address'],
      ...falseOf('the slave', { [keepsId]: /id \d is in the SyncStateSet at|still has its first address/ }),
    },
    {
      // Only the leader has voted for itself in the present term.
      steps: ['every following controller is killed', '2 seconds pass'],
      isExact: true,
      ...falseOf('the controller that is left', { 'votes once in a term': /voted twice/ }),
    },
  ],
};

const singleController: Story = {
  name: 'a controller that miscounts, and starts again',
  modes: ['elected'],
  topology: withOneController,
  defects: [defects.metricMissesABroker],
  stages: [
    {
      steps: ['a single controller that exports metrics', startStep],
      ...falseOf('the controller', { 'counts every running replica in its metrics': /Last seen: 2$/ }),
    },
    {
      steps: ['the controller is killed'],
      ...falseOf('the controller', { 'refuses to start with its settings': /is still running/ }),
    },
  ],
};

export const brokenStories: readonly Story[] = [
  damagedFiles,
  longFixedLog,
  access,
  noActingMaster,
  loneFixedMaster,
  uncleanElection,
  loneLeader,
  defectiveBrokers,
  defectiveControllers,
  singleController,
];
