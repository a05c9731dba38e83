import { broker, type RuleTestCase, controller } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D9/hash'],
    bad: [controller(), broker(0, { brokerName: 'broker#a' })],
    nearMiss: [controller(), broker(0, { brokerName: 'broker_a' })],
  },
];
