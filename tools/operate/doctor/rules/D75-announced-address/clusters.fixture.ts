import { broker, type RuleTestCase, withBroker } from '../../testing/cluster.fixture.ts';

const nearMiss = withBroker(broker(0, { brokerIP1: 'mq-1.example.com' }));

export const cases: readonly RuleTestCase[] = [
  { finds: ['D75/port'], bad: withBroker(broker(0, { brokerIP1: '10.0.1.1:10911' })), nearMiss },
  { finds: ['D75/host'], bad: withBroker(broker(0, { brokerIP1: 'http://10.0.1.1' })), nearMiss },
  { finds: ['D75/host'], bad: withBroker(broker(0, { brokerIP2: '10.0.1.1,10.0.1.9' })), nearMiss },
];
