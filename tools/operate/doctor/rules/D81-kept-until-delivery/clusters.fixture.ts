import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D81/level'],
    bad: [fixedBroker(0, { messageDelayLevel: '1m 1h 7d', fileReservedTime: 72 })],
    nearMiss: [fixedBroker(0, { messageDelayLevel: '1m 1h 2d', fileReservedTime: 72 })],
  },
  {
    finds: ['D81/timer'],
    bad: [fixedBroker(0, { timerMaxDelaySec: 604_800, fileReservedTime: 24 })],
    nearMiss: [fixedBroker(0, { timerMaxDelaySec: 604_800, fileReservedTime: 48 })],
  },
  {
    finds: ['D81/overflow'],
    bad: [fixedBroker(0, { timerMaxDelaySec: 2_592_000 }, { version: '5.0.0' })],
    nearMiss: [fixedBroker(0, { timerMaxDelaySec: 2_592_000 }, { version: '5.1.0' })],
  },
];
