import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const pool = { transientStorePoolEnable: true, flushDiskType: 'ASYNC_FLUSH' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D86/small-pool'],
    bad: [fixedBroker(0, { ...pool, transientStorePoolSize: 1 })],
    nearMiss: [fixedBroker(0, { ...pool, transientStorePoolSize: 3 })],
  },
  {
    finds: ['D86/slave'],
    bad: [fixedBroker(0), fixedBroker(1, { warmMapedFileEnable: true })],
    nearMiss: [fixedBroker(0, { warmMapedFileEnable: true }), fixedBroker(1)],
  },
];
