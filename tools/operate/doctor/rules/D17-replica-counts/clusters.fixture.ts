import { broker, type CaseOfClusters, onPairOf } from '../../testing/cluster.fixture.ts';

export const cases: readonly CaseOfClusters[] = [
  {
    finds: ['D17/min-all'],
    bad: onPairOf({ minInSyncReplicas: 2 }),
    nearMiss: onPairOf({ minInSyncReplicas: 1 }),
  },
  {
    // A learner never joins the SyncStateSet, so two replicas and a learner count as two.
    finds: ['D17/min-all'],
    bad: [...onPairOf({ minInSyncReplicas: 2 }), broker(2, { asyncLearner: true })],
    nearMiss: [...onPairOf({ minInSyncReplicas: 2 }), broker(2, { minInSyncReplicas: 2 })],
  },
  {
    finds: ['D17/min-differs'],
    bad: [...onPairOf({ minInSyncReplicas: 2 }), broker(2)],
    nearMiss: [...onPairOf({ minInSyncReplicas: 2 }), broker(2, { minInSyncReplicas: 2 })],
  },
  {
    finds: ['D17/acks-above'],
    bad: onPairOf({ inSyncReplicas: 3, allAckInSyncStateSet: null }),
    nearMiss: [
      ...onPairOf({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
      broker(2, { inSyncReplicas: 2, allAckInSyncStateSet: null }),
    ],
  },
  {
    finds: ['D17/acks-all'],
    bad: onPairOf({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
    nearMiss: [
      ...onPairOf({ inSyncReplicas: 2, allAckInSyncStateSet: null }),
      broker(2, { inSyncReplicas: 2, allAckInSyncStateSet: null }),
    ],
  },
  {
    finds: ['D17/acks-ignored'],
    bad: onPairOf({ inSyncReplicas: 2 }),
    nearMiss: onPairOf({ inSyncReplicas: 1 }),
  },
];
