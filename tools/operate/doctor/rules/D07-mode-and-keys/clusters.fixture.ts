import { addresses, broker, type RuleTestCase, fixedBroker, withBroker } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D7/acting-master'],
    bad: withBroker(broker(0, { haMaxGapNotInSync: 1024 })),
    nearMiss: [fixedBroker(0, { haMaxGapNotInSync: 1024, enableSlaveActingMaster: true, minInSyncReplicas: 1 })],
  },
  {
    finds: ['D7/fixed-roles'],
    bad: [fixedBroker(0, { minInSyncReplicas: 2 })],
    nearMiss: [fixedBroker(0, { minInSyncReplicas: 2, enableSlaveActingMaster: true })],
  },
  {
    finds: ['D7/mode-off'],
    bad: [fixedBroker(0, { controllerAddr: addresses }), fixedBroker(1)],
    nearMiss: [fixedBroker(0, { controllerAddr: '' }), fixedBroker(1)],
  },
  {
    finds: ['D7/mode-missing'],
    bad: [fixedBroker(0, { controllerAddr: addresses })],
    nearMiss: [fixedBroker(0, { controllerAddr: '' })],
  },
];
