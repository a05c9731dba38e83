import { broker, type RuleTestCase, controller, identity, store, usualCluster } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D22/only'],
    bad: [controller(), broker(0, { asyncLearner: true })],
    nearMiss: [...usualCluster, broker(2, { asyncLearner: true })],
  },
  {
    finds: ['D18/unclean-lossless', 'D22/unclean'],
    bad: [controller(0, { enableElectUncleanMaster: true }), broker(0), broker(1), broker(2, { asyncLearner: true })],
    nearMiss: [...usualCluster, broker(2, { asyncLearner: true })],
  },
  {
    finds: ['D22/first'],
    bad: [
      controller(),
      broker(0, {}, { store: store({}) }),
      broker(1, {}, { store: store({}) }),
      broker(2, { asyncLearner: true }),
    ],
    nearMiss: [
      controller(),
      broker(0, {}, { store: store({ identity: identity(1) }) }),
      broker(1, {}, { store: store({}) }),
      broker(2, { asyncLearner: true }),
    ],
  },
];
