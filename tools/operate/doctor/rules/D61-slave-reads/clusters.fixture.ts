import {
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  clusterWithBrokerKeys,
} from '../../testing/cluster.fixture.ts';

const key = 'slaveReadEnable';

const pairOf = (version: string) => [0, 1].map((number) => fixedBroker(number, { [key]: null }, { version }));

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D61/refuses'],
    bad: pairOf('5.3.3'),
    nearMiss: pairOf('4.9.7'),
  },
  {
    finds: ['D61/half'],
    bad: [fixedBroker(0), fixedBroker(1, { [key]: false })],
    nearMiss: [fixedBroker(0, { [key]: null }), fixedBroker(1)],
  },
  {
    finds: ['D61/half'],
    bad: [controller(), broker(0, { [key]: true }), broker(1)],
    nearMiss: clusterWithBrokerKeys({ [key]: true }),
  },
];
