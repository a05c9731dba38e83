import { broker, type RuleTestCase, clusterWithBrokerKeys } from '../../testing/cluster.fixture.ts';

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
];
