import { broker, type RuleTestCase, dledgerGroup, fixedBroker, withBroker } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D12/wildcard'],
    bad: withBroker(broker(0, { brokerIP1: '0.0.0.0' })),
    nearMiss: withBroker(broker(0, { bindAddress: '0.0.0.0' })),
  },
  {
    finds: ['D12/ha-unset'],
    bad: [fixedBroker(0, { brokerIP2: null }), fixedBroker(1)],
    nearMiss: [fixedBroker(0, { brokerIP2: null })],
  },
  {
    finds: ['D12/ha-unset'],
    bad: [broker(0, { brokerIP2: null })],
    // DLedger replicates over its own ports, and does not use brokerIP2.
    nearMiss: dledgerGroup({ brokerIP2: null }),
  },
  {
    finds: ['D12/empty'],
    bad: [fixedBroker(0, { brokerIP1: '', brokerIP2: null })],
    nearMiss: [fixedBroker(0, { brokerIP1: '', brokerIP2: null, namesrvAddr: 'localhost:9876' })],
  },
  {
    finds: ['D12/loopback'],
    bad: [fixedBroker(0, { brokerIP1: '127.0.0.1', brokerIP2: '127.0.0.1' })],
    nearMiss: [fixedBroker(0, { brokerIP1: '127.0.0.1', brokerIP2: '127.0.0.1', namesrvAddr: 'localhost:9876' })],
  },
  {
    finds: ['D12/ha-master'],
    bad: [fixedBroker(0), fixedBroker(1, { haMasterAddress: '10.0.1.1:10911' })],
    nearMiss: [fixedBroker(0), fixedBroker(1, { haMasterAddress: '10.0.1.1:10912' })],
  },
];
