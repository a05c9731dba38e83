import { broker, type RuleTestCase, controller, withBroker } from '../../testing/cluster.fixture.ts';

const both = (firstLevels: string, other = firstLevels) => [
  controller(),
  broker(0, { messageDelayLevel: firstLevels }),
  broker(1, { messageDelayLevel: other }),
];

export const cases: readonly RuleTestCase[] = [
  { finds: ['D76/unreadable'], bad: both('1s,5s,1min'), nearMiss: both('1s 5s 1m ') },
  { finds: ['D76/unreadable'], bad: both('1s  5s'), nearMiss: both('1d') },
  { finds: ['D76/differ'], bad: withBroker(broker(0, { messageDelayLevel: '1s 5s' })), nearMiss: both('1s 5s') },
  { finds: ['D76/differ'], bad: both('1s 5s', '1s 6s'), nearMiss: both('1s 6s', '1s 6s ') },
  { finds: ['D76/differ'], bad: both('1m 1h', '1s 1h'), nearMiss: both('1m 1h 1d', '60s 60m 24h') },
];
