import {
  broker,
  type RuleTestCase,
  controller,
  dledgerBroker,
  fixedBroker,
  jRaft,
  store,
  withBroker,
  withController,
} from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D16/acting-master'],
    bad: withBroker(broker(0, { enableSlaveActingMaster: true })),
    nearMiss: [fixedBroker(0, { enableSlaveActingMaster: true })],
  },
  {
    finds: ['D16/dledger-store'],
    bad: withBroker(broker(0, {}, { store: store({ dledgerFolder: 'dledger-n0' }) })),
    nearMiss: [dledgerBroker(0, {}, { store: store({ dledgerFolder: 'dledger-n0' }) })],
  },
  {
    finds: ['D16/kernel'],
    bad: withController(controller(0, { jRaftGroupId: 'mq' })),
    nearMiss: withController(jRaft()),
  },
];
