import {
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  clusterWithBrokerKeys,
  usualCluster,
} from '../../testing/cluster.fixture.ts';

const otherGroup = { brokerName: 'broker-b', brokerIP1: '10.0.1.2', brokerIP2: '10.0.1.2' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D18/chosen'],
    bad: clusterWithBrokerKeys({ allAckInSyncStateSet: false }),
    nearMiss: usualCluster,
  },
  {
    finds: ['D8/ignored', 'D18/sync-master'].toSorted(),
    bad: clusterWithBrokerKeys({ allAckInSyncStateSet: null, brokerRole: 'SYNC_MASTER' }),
    nearMiss: [fixedBroker(0), fixedBroker(1)],
  },
  {
    finds: ['D18/waits-for-nobody'],
    bad: [fixedBroker(0, { brokerRole: 'SYNC_MASTER' }), fixedBroker(1)],
    nearMiss: [fixedBroker(0, { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 }), fixedBroker(1)],
  },
  {
    finds: ['D18/waits-in-vain'],
    bad: [fixedBroker(0, { brokerRole: 'SYNC_MASTER' }, { version: '4.9.7' }), fixedBroker(0, otherGroup)],
    nearMiss: [fixedBroker(0, { brokerRole: 'SYNC_MASTER' }, { version: '4.9.7' }), fixedBroker(1)],
  },
  {
    finds: ['D18/waits-in-vain'],
    bad: [fixedBroker(0, { brokerRole: 'SYNC_MASTER', inSyncReplicas: 3 }), fixedBroker(1)],
    // With only one file given, the slave's file may be on another machine.
    nearMiss: [fixedBroker(0, { brokerRole: 'SYNC_MASTER', inSyncReplicas: 3 })],
  },
  {
    finds: ['D18/memory'],
    bad: clusterWithBrokerKeys({ flushDiskType: 'ASYNC_FLUSH' }),
    nearMiss: usualCluster,
  },
  {
    finds: ['D18/chosen', 'D18/unclean'],
    bad: [
      controller(0, { enableElectUncleanMaster: true }),
      ...clusterWithBrokerKeys({ allAckInSyncStateSet: false }).slice(1),
    ],
    nearMiss: [controller(0, { enableElectUncleanMaster: false }), broker(0), broker(1)],
  },
];
