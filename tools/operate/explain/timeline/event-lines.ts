/**
 * The pattern of a log line that is an event in the election timeline. Lines that indicate a fault are signatures
 * instead: see `matrix/signatures`.
 */
export interface EventLine {
  /** The prefix of the message. */
  readonly begins: string;
  /** A pattern that the message must also match. Its named groups become the event's `words`. */
  readonly has?: RegExp;
  /** The releases whose failover logs in `golden/logs` contain this line. */
  readonly seen: readonly string[];
  /** True if the line is logged repeatedly, so that only the first occurrence of each distinct message is recorded. */
  readonly repeated?: true;
  /**
   * True if the line is an error that can be ignored, because healthy clusters log it too or another line has the same
   * information.
   */
  readonly idle?: true;
}

const controllerMode = ['5.1.4', '5.3.3', '5.5.0'];
const all = ['4.9.7', ...controllerMode];
const identity = String.raw`BrokerIdentityInfo\{clusterName='[^']*', brokerName='(?<group>[^']*)', brokerId=(?<id>\d+)\}`;

export const eventLines = {
  // Lines that controllers log.
  elected: {
    begins: 'Event queue run event electMaster',
    has: /ElectMasterEvent\{newMasterElected=true, brokerName='(?<group>[^']*)', newMasterBrokerId=(?<id>\d+)\}.* masterAddress='(?<address>[^']*)', masterEpoch=(?<epoch>\d+)(?:, syncStateSetEpoch=)?(?<setEpoch>\d*)/,
    seen: controllerMode,
  },
  unelected: {
    begins: 'Event queue run event electMaster',
    has: /ElectMasterEvent\{newMasterElected=false, brokerName='(?<group>[^']*)'/,
    seen: ['5.1.4', '5.5.0'],
  },
  onRecord: {
    begins: 'Event queue run event getReplicaInfo',
    has: /masterBrokerId=(?<id>\d+), masterAddress='(?<address>[^']*)', masterEpoch=(?<epoch>\d+)/,
    seen: controllerMode,
    repeated: true,
  },
  idGiven: {
    begins: 'Event queue run event applyBrokerId',
    has: /brokerName='(?<group>[^']*)', brokerAddress='(?<address>[^']*)', .*newBrokerId=(?<id>\d+)/,
    seen: controllerMode,
  },
  setStored: {
    begins: 'Event queue run event alterSyncStateSet',
    has: /AlterSyncStateSetEvent\{brokerName='(?<group>[^']*)', newSyncStateSet=\[(?<members>[^\]]*)\](?:.*newSyncStateSetEpoch=)?(?<setEpoch>\d*)/,
    seen: controllerMode,
  },
  silent: {
    begins: 'The broker channel ',
    has: new RegExp(String.raw`expired, brokerInfo ${identity}, expired (?<limitMs>\d+)ms`),
    seen: controllerMode,
  },
  closed: {
    begins: 'Channel [',
    has: /inactive, broker (?<group>.*), addr:(?<address>[^,]*), id:(?<id>\d+)$/,
    seen: controllerMode,
  },
  inactive: {
    begins: 'Controller Manager received broker inactive event',
    has: /brokerName: (?<group>.*), brokerId: (?<id>\d+)$/,
    seen: ['5.3.3', '5.5.0'],
  },
  /**
   * The controller has lost contact with a broker but starts no election, because the broker is not the master or the
   * controller is not the leader.
   */
  lossIgnored: {
    begins: 'The broker with brokerId: ',
    has: /brokerId: (?<id>\d+) in broker-set: (?<group>.*) has been inactive$/,
    seen: controllerMode,
  },
  heard: {
    begins: 'new broker registered, BrokerIdentityInfo{',
    has: new RegExp(`${identity}, brokerId:`),
    seen: controllerMode,
  },
  leads: { begins: 'Controller ', has: /^Controller (?<controller>\S+) change role to leader/, seen: controllerMode },
  follows: { begins: 'Controller ', has: /^Controller \S+ change role to Follower/, seen: [] },

  // Lines that brokers log.
  becomesMaster: {
    begins: 'Begin to change to master',
    has: /brokerName:(?<group>.*), replicas:(?<address>.*), new Epoch:(?<epoch>\d+)/,
    seen: controllerMode,
  },
  becomesSlave: {
    begins: 'Begin to change to slave',
    has: /brokerName=(?<group>.*), brokerId=(?<id>\d+), newMasterBrokerId=\d+, newMasterAddress=(?<master>.*), newMasterEpoch=(?<epoch>\d+)/,
    seen: controllerMode,
  },
  hasRole: {
    begins: 'Change broker [id:',
    has: /^Change broker \[id:(?<id>\d+)\]\[address:(?<address>\S+)\] to /,
    seen: controllerMode,
  },
  becomesDledgerMaster: {
    begins: 'Begin to change to master brokerName=',
    has: /brokerName=(?<group>.*)/,
    seen: ['4.9.7'],
  },
  leadsDledger: {
    begins: 'Finish handling broker role change succ=true',
    has: /term=(?<epoch>\d+) role=LEADER /,
    seen: ['4.9.7'],
  },
  handsOver: {
    begins: 'preferredLeaderId = ',
    has: /^preferredLeaderId = (?<member>\S+), which has the smallest/,
    seen: [],
  },
  leaderSilent: { begins: '[', has: /^\[[^\]]+\]\[HeartBeatTimeOut\].* lastLeader=(?!null)(?<member>\S+)/, seen: [] },
  begins: { begins: 'rocketmqHome=', seen: all },
  started: { begins: 'The broker[', has: /^The broker\[(?<group>.*), (?<address>\S+)\] boot success/, seen: all },
  stopped: { begins: 'Shutdown hook was invoked, 1', seen: ['5.1.4'] },
  killed: { begins: 'last shutdown abnormally', seen: ['4.9.7', '5.3.3', '5.5.0'] },
  logEnds: {
    begins: 'local epoch entries is ',
    has: /endOffset=(?<end>\d+)\}\]$/,
    seen: controllerMode,
  },
  cutAt: { begins: 'truncateOffset is ', has: /^truncateOffset is (?<offset>\d+)/, seen: controllerMode },
  controllerMode: { begins: 'enableControllerMode=true', seen: controllerMode },
  dledgerMode: { begins: 'enableDLegerCommitLog=true', seen: ['4.9.7'] },
  fixedRole: { begins: 'brokerRole=', has: /^brokerRole=(?<role>.*)/, seen: ['4.9.7'] },

  sameSet: {
    begins: 'Error happen when change SyncStateSet',
    has: /oldSyncStateSet:(\[[^\]]*\]), newSyncStateSet:\1/,
    seen: controllerMode,
    idle: true,
  },
  notElected: { begins: 'Failed to trigger elect-master', seen: ['5.5.0'], idle: true },

  // Lines that both NameServers and controllers log.
  signalled: { begins: 'shutdown hook was invoked, 1', seen: [] },

  // Lines that NameServers log.
  routeChanged: {
    begins: 'cluster [',
    has: /brokerName \[(?<group>[^\]]*)\] master address change from (?<from>\S+) to (?!\k<from>$)(?<address>\S+)$/,
    seen: ['4.9.7'],
  },
  routeLost: {
    begins: 'remove brokerAddr[',
    has: /^remove brokerAddr\[(?<id>\d+), (?<address>\S+)\] from brokerAddrTable, because channel destroyed/,
    seen: ['4.9.7'],
  },
  registered: {
    begins: 'new broker registered, ',
    has: /[ =](?<address>[^ =]+:\d+)\]? HAServ/,
    seen: ['4.9.7', '5.5.0'],
  },
  unregistered: {
    begins: 'unregisterBroker, remove addr from brokerAddrTable OK',
    has: /brokerAddr=(?<address>\S+)\]$/,
    seen: ['5.5.0'],
  },
} satisfies Record<string, EventLine>;

export type TimelineEventName = keyof typeof eventLines;
