import { lt, minor, patch } from 'semver';
import { typedTopicName } from '../assertions/metadata/records/seeded-changes.ts';

/** The actual state of a healthy pair of brokers in controller mode. */
export interface BrokerPairState {
  readonly clusterName: string;
  readonly group: string;
  /**
   * The two replicas. In the NameServer's route, the master has id 0 and the slave has the id that the controller
   * assigned.
   */
  readonly master: ReplicaFacts;
  readonly slave: ReplicaFacts;
  /** The release that the brokers report, such as `5.3.3`. */
  readonly version: string;
  readonly topic: { readonly topicName: string; readonly readQueueNums: number; readonly writeQueueNums: number };
  readonly otherTopics: readonly string[];
  /** The consumer groups that have a retry topic. */
  readonly consumerGroups: readonly string[];
  readonly controllerGroup: string;
  readonly controllerAddress: string;
  readonly syncStateSetEpoch: number;
  /** The group's epochs in ascending order. The last entry is the current master's epoch. */
  readonly epochs: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly maxOffset: number;
}

interface ReplicaFacts {
  readonly address: string;
  readonly controllerId: number;
}

/** The output lines of one command, as exact text or patterns, in any order. */
type ExpectedLines = readonly (string | RegExp)[];

export interface MqadminCommand {
  /** The arguments after the `-n` option. */
  readonly args: readonly string[];
  readonly prints: ExpectedLines;
  /** Patterns of lines that the command may also print. Brokers after 5.3 report additional and different fields. */
  readonly mayPrint?: readonly RegExp[];
}

export function mqadminCommands(facts: BrokerPairState): Readonly<Record<string, MqadminCommand>> {
  const { group, controllerAddress, topic, master, version } = facts;
  const more = (line: RegExp) => (isAfter53(version) ? [line] : []);
  return {
    clusterList: { args: [], prints: clusterListLines(facts) },
    topicList: {
      args: [],
      prints: topicListLines(facts),
      // The audit's typed topic may not exist yet, because the audit creates it before or after the steps, depending on
      // the release.
      mayPrint: [...more(/^RMQ_SYS_ROCKSDB_TRANS_(OP_)?HALF_TOPIC$/), new RegExp(`^${typedTopicName}$`)],
    },
    topicRoute: { args: ['-t', topic.topicName], prints: topicRouteLines(facts) },
    brokerStatus: {
      args: ['-b', master.address],
      prints: brokerStatusLines(facts),
      mayPrint: more(/^brokerVersion +: \d+$/),
    },
    getSyncStateSet: { args: ['-a', controllerAddress, '-b', group], prints: syncStateSetLines(facts) },
    getControllerMetaData: { args: ['-a', controllerAddress], prints: controllerLines(facts) },
    getBrokerEpoch: { args: ['-b', group], prints: epochLines(facts) },
  };
}

export function mqadminOutputDifferences(
  output: string,
  { prints, mayPrint = [] }: Pick<MqadminCommand, 'prints' | 'mayPrint'>,
): string[] {
  const may = (line: string) => line.trim() === '' || mayPrint.some((pattern) => pattern.test(line));
  const left = output.split('\n').filter((line) => !may(line));
  const missing: string[] = [];
  for (const wanted of prints) {
    const at = left.findIndex((line) => (typeof wanted === 'string' ? line === wanted : wanted.test(line)));
    if (at === -1) missing.push(`missing: ${wanted.toString()}`);
    else left.splice(at, 1);
  }
  return [...missing, ...left.map((line) => `unexpected: ${line}`)];
}

function versionDesc(version: string): string {
  return `V${version.replaceAll('.', '_')}`;
}

function isAfter53(version: string): boolean {
  return minor(version) > 3;
}

/** The version's ordinal in `MQVersion`, which has ten patches per minor release and a snapshot before each patch. */
function versionOrdinal(version: string): number {
  return 413 + 20 * minor(version) + 2 * patch(version);
}

function clusterListLines({ clusterName, group, version, master, slave }: BrokerPairState): ExpectedLines {
  const row = (brokerId: number, { address }: ReplicaFacts, activated: boolean) => {
    const known = [clusterName, group, brokerId, address, versionDesc(version)].join(' +');
    const load = String.raw`[\d.]+\(\d+,\d+ms\) +[\d.]+\(\d+,\d+ms\|\d+,\d+ms\) +\d+-\d+\([\d.]+w, [\d.]+, [\d.]+\)`;
    return new RegExp(String.raw`^${known} +${load} +\d+ +\d+\.\d\d +0\.\d{4} +${activated}$`);
  };
  return [
    '#Cluster Name           #Broker Name            #BID  #Addr                  #Version              #InTPS(LOAD)                   #OutTPS(LOAD)  #Timer(Progress)        #PCWait(ms)  #Hour         #SPACE    #ACTIVATED',
    // Only a master runs the services that make a broker active.
    row(0, master, true),
    row(slave.controllerId, slave, false),
  ];
}

function topicListLines({
  clusterName,
  group,
  version,
  topic,
  otherTopics,
  consumerGroups,
}: BrokerPairState): ExpectedLines {
  const system = [
    'RMQ_SYS_TRANS_HALF_TOPIC',
    'RMQ_SYS_TRANS_OP_HALF_TOPIC',
    'SCHEDULE_TOPIC_XXXX',
    'BenchmarkTest',
    'OFFSET_MOVED_EVENT',
    'SELF_TEST_TOPIC',
    'TBW102',
    ...(lt(version, '5.3.1') ? [] : ['rmq_sys_wheel_timer']),
    `rmq_sys_REVIVE_LOG_${clusterName}`,
    `rmq_sys_SYNC_BROKER_MEMBER_${group}`,
    `${clusterName}_REPLY_TOPIC`,
  ];
  const retries = consumerGroups.map((name) => `%RETRY%${name}`);
  return [...system, clusterName, group, topic.topicName, ...otherTopics, ...retries];
}

function topicRouteLines({ clusterName, group, master, slave, topic }: BrokerPairState): ExpectedLines {
  return `{
	"brokerDatas":[
		{
			"brokerAddrs":{0:"${master.address}",${slave.controllerId}:"${slave.address}"
			},
			"brokerName":"${group}",
			"cluster":"${clusterName}",
			"enableActingMaster":false
		}
	],
	"filterServerTable":{},
	"queueDatas":[
		{
			"brokerName":"${group}",
			"perm":6,
			"readQueueNums":${topic.readQueueNums},
			"topicSysFlag":0,
			"writeQueueNums":${topic.writeQueueNums}
		}
	]
}`.split('\n');
}

/** Every key of GET_BROKER_RUNTIME_INFO, grouped by the format of its value. */
function brokerStatusLines({ version, maxOffset }: BrokerPairState): ExpectedLines {
  const words = (text: string) => text.split(' ');
  const keysOf = (queue: string) => ['QueueSize', 'QueueCapacity', 'QueueHeadWaitTimeMills'].map((end) => queue + end);
  const acks = lt(version, '5.3.2') ? [] : ['ack'];
  const queues = ['send', 'pull', 'query', ...acks, 'litePull'].map((name) => `${name}ThreadPool`);
  const days = ['YesterdayMorning', 'TodayMorning', 'TodayNow'];
  const shapes: readonly (readonly [string, readonly string[]])[] = [
    [
      String.raw`\d+`,
      [
        ...queues.flatMap(keysOf),
        ...days.flatMap((day) => [`msgPutTotal${day}`, `msgGetTotal${day}`]),
        ...words('EndTransactionQueueSize EndTransactionThreadPoolQueueCapacity bootTimestamp'),
        ...words('earliestMessageTimeStamp startAcceptSendRequestTimeStamp pageCacheLockTimeMills dispatchMaxBuffer'),
        ...words('putMessageTimesTotal putMessageFailedTimes putMessageSizeTotal putMessageEntireTimeMax'),
        ...words('getMessageEntireTimeMax timerReadBehind timerOffsetBehind timerCongestNum'),
      ],
    ],
    [String.raw`\d+\.\d+`, ['putMessageAverageSize', 'timerEnqueueTps', 'timerDequeueTps']],
    [String.raw`\d+\.\d\d`, ['putLatency99', 'putLatency999']],
    // A double rounded to whole percent, so 20 % is printed as 0.2.
    [String.raw`[01]\.\d\d?`, ['commitLogDiskRatio', 'consumeQueueDiskRatio']],
    // Rates over 10 s, 1 min and 10 min. Each is missing until the broker has run that long.
    [String.raw`[\d. ]*`, ['putTps', 'getFoundTps', 'getMissTps', 'getTotalTps', 'getTransferredTps']],
    [String.raw`\d+ B`, ['remainHowManyDataToFlush']],
    [String.raw`\[ \d+ days, \d+ hours, \d+ minutes, \d+ seconds \]`, ['runtime']],
    [String.raw`Total : [\d.]+ \wiB, Free : [\d.]+ \wiB\.`, ['commitLogDirCapacity']],
    [String.raw`null|(\[\S+\]:\d+ )+`, ['putMessageDistributeTime']],
    ['2147483647', ['remainTransientStoreBufferNumbs']],
    [String(versionOrdinal(version)), isAfter53(version) ? [] : ['brokerVersion']],
    [versionDesc(version), ['brokerVersionDesc']],
    ['true', ['brokerActive']],
    ['0', ['commitLogMinOffset', 'dispatchBehindBytes']],
    [String(maxOffset), ['commitLogMaxOffset']],
  ];
  const line = (key: string, value: string) => new RegExp(`^${key.padEnd(32)}: (${value})$`);
  return [
    ...shapes.flatMap(([value, keys]) => keys.map((key) => line(key, value))),
    /^commitLogDiskRatio_\S*\/store\/commitlog: [01]\.\d\d?$/,
  ];
}

function syncStateSetLines({ group, master, slave, epochs, syncStateSetEpoch }: BrokerPairState): ExpectedLines {
  return [
    `#brokerName\t${group}`,
    `#MasterBrokerId\t${master.controllerId}`,
    `#MasterAddr\t${master.address}`,
    `#MasterEpoch\t${epochs.at(-1)!.epoch}`,
    `#SyncStateSetEpoch\t${syncStateSetEpoch}`,
    '#SyncStateSetNums\t2',
    ...[master, slave].map(
      ({ address, controllerId }) =>
        `InSyncReplica:\tReplicaIdentity{brokerName='${group}', brokerId=${controllerId}, brokerAddress='${address}', alive=true}`,
    ),
  ];
}

function controllerLines({ controllerGroup, controllerAddress }: BrokerPairState): ExpectedLines {
  return [
    `#ControllerGroup\t${controllerGroup}`,
    '#ControllerLeaderId\tn0',
    `#ControllerLeaderAddress\t${controllerAddress}`,
    `#Peer:\tn0:${controllerAddress}`,
  ];
}

function epochLines({ clusterName, group, master, slave, epochs, maxOffset }: BrokerPairState): ExpectedLines {
  const entries = epochs.map(({ epoch, startOffset }, i) => {
    const endOffset = epochs[i + 1]?.startOffset ?? maxOffset;
    return `#Epoch: EpochEntry{epoch=${epoch}, startOffset=${startOffset}, endOffset=${endOffset}}`;
  });
  const replica = (brokerId: number, address: string) => [
    `#clusterName\t${clusterName}`,
    `#brokerName\t${group}`,
    `#brokerAddr\t${address}`,
    `#brokerId\t${brokerId}`,
    ...entries,
  ];
  return [...replica(0, master.address), ...replica(slave.controllerId, slave.address)];
}
