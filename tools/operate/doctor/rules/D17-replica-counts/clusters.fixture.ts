import {
  broker,
  type RuleTestCase,
  clusterWithBrokerKeys,
  dledgerGroup,
  fixedBroker,
} from '../../testing/cluster.fixture.ts';

const twoCopies = { inSyncReplicas: 2 };
const waitingMaster = { ...twoCopies, brokerRole: 'SYNC_MASTER' };
const waitingPair = [fixedBroker(0, waitingMaster), fixedBroker(1, twoCopies)];

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D17/min-all'],
    bad: clusterWithBrokerKeys({ minInSyncReplicas: 2 }),
    nearMiss: clusterWithBrokerKeys({ minInSyncReplicas: 1 }),
  },
  {
    // A learner never joins the SyncStateSet, so two replicas and a learner count as two.
    finds: ['D17/min-all'],
    bad: [...clusterWithBrokerKeys({ minInSyncReplicas: 2 }), broker(2, { asyncLearner: true })],
    nearMiss: [...clusterWithBrokerKeys({ minInSyncReplicas: 2 }), broker(2, { minInSyncReplicas: 2 })],
  },
  {
    finds: ['D17/min-differs'],
    bad: [...clusterWithBrokerKeys({ minInSyncReplicas: 2 }), broker(2)],
    nearMiss: [...clusterWithBrokerKeys({ minInSyncReplicas: 2 }), broker(2, { minInSyncReplicas: 2 })],
  },
  {
    finds: ['D17/acks-above'],
    bad: clusterWithBrokerKeys({ inSyncReplicas: 3, allAckInSyncStateSet: null }),
    nearMiss: [
      ...clusterWithBrokerKeys({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
      broker(2, { inSyncReplicas: 2, allAckInSyncStateSet: null }),
    ],
  },
  {
    finds: ['D17/acks-all'],
    bad: clusterWithBrokerKeys({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
    nearMiss: [
      ...clusterWithBrokerKeys({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
      broker(2, { inSyncReplicas: 2, allAckInSyncStateSet: null }),
    ],
  },
  {
    finds: ['D17/acks-ignored'],
    bad: clusterWithBrokerKeys({ inSyncReplicas: 2 }),
    nearMiss: clusterWithBrokerKeys({ inSyncReplicas: 1 }),
  },
  {
    finds: ['D17/acks-async'],
    bad: [fixedBroker(0, { ...twoCopies, brokerRole: null }), fixedBroker(1, twoCopies)],
    nearMiss: waitingPair,
  },
  {
    finds: ['D17/acks-async'],
    bad: [fixedBroker(0, { brokerRole: 'ASYNC_MASTER' }), fixedBroker(1, twoCopies)],
    nearMiss: [fixedBroker(0, { brokerRole: 'ASYNC_MASTER', inSyncReplicas: 1 }), fixedBroker(1)],
  },
  {
    finds: ['D17/acks-duplication'],
    bad: [fixedBroker(0, { ...waitingMaster, duplicationEnable: true }), fixedBroker(1)],
    nearMiss: waitingPair,
  },
  {
    finds: ['D17/acks-dledger'],
    bad: dledgerGroup(twoCopies),
    nearMiss: dledgerGroup({ inSyncReplicas: 1 }),
  },
  {
    // 4.x has no such key.
    finds: ['D6/other-release'],
    bad: [fixedBroker(0, twoCopies, { version: '4.9.7' })],
    nearMiss: [fixedBroker(0, {}, { version: '4.9.7' })],
  },
];
