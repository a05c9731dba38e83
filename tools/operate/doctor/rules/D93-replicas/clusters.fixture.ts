import { broker, type RuleTestCase, controller } from '../../testing/cluster.fixture.ts';

const noAddress = { brokerIP1: null, brokerIP2: null };
const [a, b] = [{ brokerName: 'broker-a' }, { brokerName: 'broker-b' }];

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D93/alone'],
    bad: [controller(), broker(0, a), broker(1, b)],
    nearMiss: [controller(), broker(0, a), broker(1, b), broker(2, a), broker(3, b)],
  },
  {
    finds: ['D93/alone'],
    bad: [controller(), broker(0, { brokerName: null }), broker(1, { brokerName: null })],
    nearMiss: [controller(), broker(0, a)],
  },
  {
    finds: ['D93/one-alone'],
    bad: [controller(), broker(0, a), broker(1, a), broker(2, b)],
    nearMiss: [controller(), broker(0, a), broker(1, a), broker(2, b), broker(3, b)],
  },
  {
    finds: ['D93/moved'],
    bad: [broker(0, noAddress, { version: '5.1.0' })],
    nearMiss: [broker(0, noAddress, { version: '5.1.1' })],
  },
  {
    finds: ['D93/moved'],
    bad: [broker(0, noAddress, { version: '5.0.0' })],
    nearMiss: [broker(0, {}, { version: '5.0.0' })],
  },
];
