import { type RuleTestCase, brokerFileOfText } from '../../testing/cluster.fixture.ts';

const nearMiss = [brokerFileOfText('deleteWhen=4;16;\nfileReservedTime=1\nbrokerPermission=4\nlistenPort=65535')];

export const cases: readonly RuleTestCase[] = [
  { finds: ['D77/hours'], bad: [brokerFileOfText('deleteWhen=04:00')], nearMiss },
  { finds: ['D77/hours'], bad: [brokerFileOfText('deleteWhen=04,16')], nearMiss },
  { finds: ['D77/no-hour'], bad: [brokerFileOfText('deleteWhen=24')], nearMiss },
  { finds: ['D77/reserved'], bad: [brokerFileOfText('fileReservedTime=0')], nearMiss },
  { finds: ['D77/permission'], bad: [brokerFileOfText('brokerPermission=1')], nearMiss },
  {
    finds: ['D77/word'],
    bad: [brokerFileOfText('storeType=rocksdb')],
    nearMiss: [brokerFileOfText('storeType=DEFAULT')],
  },
  { finds: ['D77/word'], bad: [brokerFileOfText('configManagerVersion=V2')], nearMiss },
  { finds: ['D77/port'], bad: [brokerFileOfText('listenPort=109110')], nearMiss },
];
