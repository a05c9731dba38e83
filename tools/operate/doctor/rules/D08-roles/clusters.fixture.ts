import {
  broker,
  type RuleTestCase,
  dledgerBroker,
  fixedBroker,
  usualCluster,
  withBroker,
} from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D8/placeholder'],
    bad: withBroker(broker(0, { brokerRole: 'SLAVE', brokerId: -1 })),
    nearMiss: usualCluster,
  },
  {
    finds: ['D8/ignored-id'],
    bad: withBroker(broker(0, { brokerId: 0 })),
    nearMiss: usualCluster,
  },
  {
    finds: ['D8/slave-id'],
    bad: [fixedBroker(1, { brokerId: 0 })],
    nearMiss: [fixedBroker(1)],
  },
  {
    finds: ['D8/master-id'],
    bad: [fixedBroker(0, { brokerId: 3 })],
    nearMiss: [dledgerBroker(0, { brokerId: -1 })],
  },
  {
    finds: ['D8/second-master'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerRole: null })],
    nearMiss: [fixedBroker(0), fixedBroker(1)],
  },
  {
    finds: ['D8/doubled'],
    bad: [fixedBroker(0), fixedBroker(1, { brokerId: 0, brokerRole: 'ASYNC_MASTER' })],
    nearMiss: [
      fixedBroker(0),
      fixedBroker(0, { brokerName: 'broker-b', brokerIP1: '10.0.1.2', brokerIP2: '10.0.1.2' }),
    ],
  },
  {
    finds: ['D8/doubled-slave'],
    bad: [fixedBroker(1), fixedBroker(2, { brokerId: 1 })],
    nearMiss: [fixedBroker(1), fixedBroker(2, { brokerId: 1, brokerName: 'broker-b' })],
  },
];
