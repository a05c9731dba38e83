import { type RuleTestCase, fixedBroker, type Keys, store } from '../../testing/cluster.fixture.ts';
import type { BrokerStore } from '../../../../model/deployment/store/store-facts.ts';

const log = { mappedFileSizeCommitLog: { folder: 'store/commitlog', bytes: 1_073_741_824 } };
const queues = { mappedFileSizeConsumeQueue: { folder: 'store/consumequeue/orders/0', bytes: 6_000_000 } };
const over = (sizes: BrokerStore['sizes'], keys: Keys = {}) => [fixedBroker(0, keys, { store: store({ sizes }) })];

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D66/half-moved'],
    bad: [fixedBroker(0, { storePathRootDir: null, storePathCommitLog: '/data/store/commitlog' })],
    nearMiss: [fixedBroker(0, { storePathRootDir: '/data/store', storePathCommitLog: '/ssd/commitlog' })],
  },
  {
    finds: ['D66/one-folder'],
    bad: [fixedBroker(0, { storePathCommitLog: '/data/store/' })],
    nearMiss: [fixedBroker(0, { storePathCommitLog: '/data/store/commitlog/' })],
  },
  {
    finds: ['D66/log-elsewhere'],
    bad: over({ ...queues, ...log }, { storePathCommitLog: '/ssd/commitlog' }),
    nearMiss: over({ ...queues, ...log }, { storePathCommitLog: '/data/store/log' }),
  },
  {
    finds: ['D66/log-missing'],
    bad: over(queues),
    nearMiss: over(queues, { storePathCommitLog: '/ssd/commitlog' }),
  },
  {
    finds: ['D66/log-left'],
    bad: [fixedBroker(0, {}, { version: '4.9.3' })],
    nearMiss: [fixedBroker(0, {}, { version: '4.9.4' })],
  },
];
