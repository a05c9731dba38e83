import {
  broker,
  type RuleTestCase,
  fixedBroker,
  brokerFileOfBytes,
  brokerFileOfText,
  withBroker,
} from '../../testing/cluster.fixture.ts';

const setTwice = (...values: string[]) =>
  fixedBroker(0, {}, { more: values.map((value, i) => ({ key: 'listenPort', value, line: 50 + i })) });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D6/other-release'],
    bad: [fixedBroker(0, { enableControllerMode: true }, { version: '4.9.7' })],
    nearMiss: [fixedBroker(0, { haSlaveFallbehindMax: 1024 }, { version: '4.9.7' })],
  },
  {
    finds: ['D6/other-release'],
    bad: [fixedBroker(0, { storePathBrokerIdentity: '/data/identity' }, { version: '5.1.0' })],
    nearMiss: [fixedBroker(0, { storePathBrokerIdentity: '/data/identity' }, { version: '5.1.1' })],
  },
  {
    finds: ['D6/other-release'],
    bad: [fixedBroker(0, { filterServerNums: 1 }, { version: '5.2.0' })],
    nearMiss: [fixedBroker(0, { filterServerNums: 1 }, { version: '5.1.0' })],
  },
  {
    finds: ['D6/misspelled'],
    bad: [fixedBroker(0, { nameServerAddr: '10.0.0.1:9876' })],
    nearMiss: [fixedBroker(0)],
  },
  {
    finds: ['D6/other-release'],
    bad: [fixedBroker(0, { enableLitePopLog: true }, { version: '5.3.3', assumed: true })],
    nearMiss: [fixedBroker(0, { enableLitePopLog: true }, { version: '5.4.1', assumed: true })],
  },
  {
    finds: ['D6/renamed'],
    bad: [fixedBroker(0, { haSlaveFallbehindMax: 1024 })],
    nearMiss: [fixedBroker(0, { haMaxGapNotInSync: 1024 })],
  },
  {
    finds: ['D6/leftover'],
    bad: [fixedBroker(0, { maxDelayTime: 40, commercialEnable: true })],
    nearMiss: [fixedBroker(0, { maxDelayTime: 40, commercialEnable: true }, { version: '4.9.7', assumed: true })],
  },
  {
    finds: ['D6/unread'],
    bad: [fixedBroker(0, { serverSocketBacklog: 4096 })],
    nearMiss: [fixedBroker(0, { serverSocketBacklog: 1024 })],
  },
  {
    finds: ['D6/fixed-place'],
    bad: [fixedBroker(0, { storePathConsumeQueue: '/fast/queues' })],
    nearMiss: [fixedBroker(0, { storePathConsumeQueue: '/data/store/consumequeue', abortFile: '/data/store/abort' })],
  },
  {
    finds: ['D6/value'],
    bad: withBroker(broker(0, { longPollingEnable: 'true ' })),
    nearMiss: withBroker(broker(0, { longPollingEnable: 'TRUE' })),
  },
  {
    finds: ['D6/encoding'],
    bad: [brokerFileOfBytes('\xef\xbb\xbfbrokerId = 0\nlistenPort = 10911')],
    nearMiss: [brokerFileOfBytes('\xef\xbb\xbf# ours\nbrokerId = 0')],
  },
  {
    finds: ['D6/encoding'],
    bad: [brokerFileOfBytes('\xff\xfeb\0r\0o\0k\0e\0r\0I\0d\0=\x000\0')],
    nearMiss: [brokerFileOfBytes('brokerId=0')],
  },
  {
    finds: ['D6/comment'],
    bad: [brokerFileOfBytes('brokerName = broker-a # the first')],
    nearMiss: [brokerFileOfBytes('# the first\nbrokerName = broker-a#1')],
  },
  {
    finds: ['D6/comment'],
    bad: [brokerFileOfText('fileReservedTime = 48 // hours')],
    nearMiss: [brokerFileOfText('// fileReservedTime = 48\n;brokerId=1\n[broker]\nfileReservedTime = 48')],
  },
  {
    finds: ['D6/unknown'],
    bad: [brokerFileOfText('enableProxy = true')],
    nearMiss: [brokerFileOfText('# enableProxy = true\nfileReservedTime = 72')],
  },
  {
    finds: ['D6/comment'],
    bad: [brokerFileOfText('fileReservedTime = 48 # hours')],
    nearMiss: [brokerFileOfText('fileReservedTime = 72 # hours')],
  },
  {
    finds: ['D6/value'],
    bad: [brokerFileOfText('diskMaxUsedSpaceRatio = 80%')],
    nearMiss: [brokerFileOfText('diskMaxUsedSpaceRatio = 75%')],
  },
  {
    finds: ['D6/value'],
    bad: [brokerFileOfText('flushDiskType=SYNC_FLUSH ', { version: '5.1.4', assumed: true })],
    nearMiss: [brokerFileOfText('flushDiskType=SYNC_FLUSH ', { version: '5.2.0', assumed: true })],
  },
  {
    finds: ['D6/blank'],
    bad: [brokerFileOfText('regionId=r1 ', { version: '5.1.4', assumed: true })],
    nearMiss: [brokerFileOfText('regionId=r1 ', { version: '5.2.0', assumed: true })],
  },
  {
    finds: ['D6/variable'],
    bad: [brokerFileOfText('storePathRootDir=$HOME/store\nnamesrvAddr=${NAMESRV}:9876')],
    nearMiss: [brokerFileOfText('authenticationProvider=com.acme.Auth$Provider')],
  },
  {
    finds: ['D6/twice'],
    bad: [setTwice('10911', '10921')],
    nearMiss: [setTwice('10911', '10911')],
  },
];
