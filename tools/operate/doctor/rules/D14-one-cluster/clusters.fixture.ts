import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const master = { brokerRole: 'ASYNC_MASTER', brokerId: 0 };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D14/masters'],
    bad: [fixedBroker(0), fixedBroker(1, { ...master, brokerClusterName: 'staging' })],
    nearMiss: [
      fixedBroker(0),
      fixedBroker(1, { ...master, brokerClusterName: 'staging', namesrvAddr: '10.0.0.8:9876' }),
    ],
  },
];
