import { type RuleTestCase, brokerFileOfText } from '../../testing/cluster.fixture.ts';

const nearMiss = [brokerFileOfText('brokerName=broker-"a"')];

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D71/quotes'],
    bad: [brokerFileOfText('brokerName="broker-a"\nbrokerId="0"\ndeleteWhen=\'04\'')],
    nearMiss,
  },
  { finds: ['D71/quotes'], bad: [brokerFileOfText('"brokerId": 0,\n"brokerName": "broker-a"')], nearMiss },
  { finds: ['D71/quotes'], bad: [brokerFileOfText('brokerName=“broker-a”')], nearMiss },
];
