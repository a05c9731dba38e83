import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const tiered = (provider: string, version: string) =>
  fixedBroker(
    0,
    {
      messageStorePlugIn: 'org.apache.rocketmq.tieredstore.TieredMessageStore',
      tieredBackendServiceProvider: `org.apache.rocketmq.tieredstore.provider.${provider}`,
      tieredStoreFilePath: '/cold',
    },
    { version, assumed: true },
  );

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D51/moved'],
    bad: [tiered('posix.PosixFileSegment', '5.3.3')],
    nearMiss: [tiered('posix.PosixFileSegment', '5.2.0')],
  },
];
