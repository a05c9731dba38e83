import { type RuleTestCase, brokerFileOfText } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D78/empty'],
    bad: [brokerFileOfText('# brokerName = broker-a\n')],
    nearMiss: [brokerFileOfText('brokerName = broker-a')],
  },
];
