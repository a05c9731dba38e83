import { type RuleTestCase, fixedBroker, store } from '../../testing/cluster.fixture.ts';

const log = { mappedFileSizeCommitLog: { folder: 'store/commitlog', bytes: 1_073_741_824 } };
const queues = (bytes: number) => ({
  store: store({ sizes: { ...log, mappedFileSizeConsumeQueue: { folder: 'store/consumequeue/orders/0', bytes } } }),
});

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D65/other-size'],
    bad: [fixedBroker(0, { mappedFileSizeConsumeQueue: 300_000 }, queues(6_000_000))],
    // The size is rounded up to a multiple of the 20-byte entry.
    nearMiss: [fixedBroker(0, { mappedFileSizeConsumeQueue: 299_990 }, queues(300_000))],
  },
  {
    finds: ['D65/former-name'],
    bad: [fixedBroker(0, { mapedFileSizeConsumeQueue: 300_000 }, queues(6_000_000))],
    nearMiss: [
      fixedBroker(
        0,
        { mapedFileSizeConsumeQueue: 300_000, storePathCommitLog: '/data/store/commitlog' },
        { version: '4.5.1' },
      ),
    ],
  },
  {
    finds: ['D65/other-size'],
    // An older release created the files using the key that 4.5.2 no longer reads.
    bad: [fixedBroker(0, { mapedFileSizeConsumeQueue: 300_000 }, queues(300_000))],
    nearMiss: [fixedBroker(0, { mappedFileSizeConsumeQueue: 300_000 }, queues(300_000))],
  },
];
