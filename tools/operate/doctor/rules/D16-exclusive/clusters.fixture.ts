import {
  broker,
  type RuleTestCase,
  controller,
  dledgerBroker,
  fixedBroker,
  jRaft,
  namesrv,
  store,
  usualCluster,
  clusterWithBrokerKeys,
  withBroker,
  withController,
} from '../../testing/cluster.fixture.ts';

const deletingNamesrv = namesrv({ deleteTopicWithBrokerRegistration: true });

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
    finds: ['D16/split-registration'],
    bad: [
      deletingNamesrv,
      ...clusterWithBrokerKeys({ enableSplitRegistration: true, enableSingleTopicRegister: true }),
    ],
    nearMiss: [namesrv(), ...clusterWithBrokerKeys({ enableSplitRegistration: true })],
  },
  {
    finds: ['D16/single-topic'],
    bad: [deletingNamesrv, ...usualCluster],
    nearMiss: [deletingNamesrv, ...clusterWithBrokerKeys({ enableSingleTopicRegister: true })],
  },
  {
    finds: ['D16/kernel'],
    bad: withController(controller(0, { jRaftGroupId: 'mq' })),
    nearMiss: withController(jRaft()),
  },
];
