import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const old = { version: '4.8.0' };
const store = { storePathCommitLog: '/data/store/commitlog' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D83/spinning'],
    bad: [fixedBroker(0, { ...store, sendMessageThreadPoolNums: 128 }, old)],
    nearMiss: [fixedBroker(0, { ...store, sendMessageThreadPoolNums: 128, useReentrantLockWhenPutMessage: true }, old)],
  },
];
