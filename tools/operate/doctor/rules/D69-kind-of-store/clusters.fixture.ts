import { type RuleTestCase, fixedBroker, identity, type Keys, store } from '../../testing/cluster.fixture.ts';
import type { BrokerStore } from '../../../../model/deployment/store/store-facts.ts';

const files = { mappedFileSizeConsumeQueue: { folder: 'store/consumequeue/orders/0', bytes: 6_000_000 } };
const log = { mappedFileSizeCommitLog: { folder: 'store/commitlog', bytes: 1_073_741_824 } };
const over = (facts: Partial<BrokerStore>, keys: Keys = {}) => [fixedBroker(0, keys, { store: store(facts) })];
const rocksDb = { storeType: 'defaultRocksDB' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D69/rocksdb-over-files'],
    bad: over({ sizes: { ...files, ...log } }, rocksDb),
    // During a migration, a store has both kinds of queues.
    nearMiss: over({ sizes: { ...files, ...log }, hasRocksDbQueues: true }, rocksDb),
  },
  {
    finds: ['D69/files-over-rocksdb'],
    bad: over({ sizes: log, hasRocksDbQueues: true }),
    nearMiss: over({ sizes: log, hasRocksDbQueues: true }, rocksDb),
  },
  {
    finds: ['D69/dledger'],
    bad: over({ dledgerFolder: 'dledger-n0' }),
    nearMiss: over({ dledgerFolder: null }),
  },
  {
    finds: ['D69/controller-mode', 'D69/leftovers'],
    bad: over({ identity: identity(1), epochs: [{ epoch: 1, startOffset: 0 }] }),
    nearMiss: over({}),
  },
  { finds: ['D69/leftovers'], bad: over({ epochs: [{ epoch: 3, startOffset: 1_237_883 }] }), nearMiss: over({}) },
  { finds: ['D69/leftovers'], bad: over({ identity: identity(2) }), nearMiss: over({}) },
  { finds: ['D69/leftovers-unread'], bad: over({ unreadFiles: ['/meta/epochs'] }), nearMiss: over({}) },
];
