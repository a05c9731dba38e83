import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const elsewhere = { brokerIP1: '10.0.1.7', brokerIP2: '10.0.1.7' };
const cross = { brokerName: 'broker-b', brokerIP1: '10.0.1.1', brokerIP2: '10.0.1.1', storePathRootDir: '/data/b' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D18/waits-for-nobody', 'D60/other-name'],
    bad: [fixedBroker(0, { brokerRole: 'SYNC_MASTER' }), fixedBroker(1, { brokerName: 'broker-a-s' })],
    nearMiss: [fixedBroker(0, { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 }), fixedBroker(1)],
  },
  {
    finds: ['D60/other-name'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerName: 'borker-a' })],
    // Near miss: with the files of only one machine, the slave's master may be on another.
    nearMiss: [fixedBroker(0), fixedBroker(1, { ...cross, listenPort: 11911 })],
  },
  {
    finds: ['D60/unnamed'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerName: null })],
    nearMiss: [fixedBroker(1, { brokerName: null })],
  },
  {
    finds: ['D60/no-master'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerName: 'broker-b' })],
    nearMiss: [
      fixedBroker(0),
      fixedBroker(0, { brokerName: 'broker-b', brokerIP1: '10.0.1.2', brokerIP2: '10.0.1.2' }),
    ],
  },
  {
    finds: ['D14/namesrvs', 'D60/other-cluster'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerClusterName: 'Production' })],
    nearMiss: [fixedBroker(0), fixedBroker(1)],
  },
  {
    finds: ['D60/other-namesrvs'],
    bad: [fixedBroker(0), fixedBroker(1, { namesrvAddr: '10.0.0.8:9876' })],
    nearMiss: [fixedBroker(0), fixedBroker(1, { namesrvAddr: 'mq.example.com:9876' })],
  },
  {
    finds: ['D14/namesrvs', 'D60/two-clusters'],
    bad: [0, 1].map((number) => fixedBroker(number, { brokerClusterName: `c${number}` }, { version: '4.9.7' })),
    nearMiss: [
      fixedBroker(0),
      fixedBroker(0, { ...elsewhere, brokerClusterName: 'test', namesrvAddr: '10.0.0.8:9876' }),
    ],
  },
];
