import { type RuleTestCase, brokerFileOfBytes, brokerFileOfText } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  // The lines contain a no-break space, a zero-width space, a full-width = and a full-width colon.
  ...['listenPort\u00a0= 10921', '\u200blistenPort=10921', 'listenPort＝10921', 'brokerIP1：10.0.0.1'].map((line) => ({
    finds: ['D70/key'],
    bad: [brokerFileOfText(line)],
    nearMiss: [brokerFileOfText('\u00a0# listenPort = 10921\nlistenPort = 10911')],
  })),
  ...['fileReservedTime=\u00a019', 'fileReservedTime=19\u200b', 'fileReservedTime=１９', 'regionId=r1\u00a0'].map(
    (line) => ({
      finds: ['D70/value'],
      bad: [brokerFileOfText(line)],
      nearMiss: [brokerFileOfText(String.raw`fileReservedTime=\uff11\uff12`)],
    }),
  ),
  {
    finds: ['D6/value'],
    bad: [brokerFileOfBytes('fileReservedTime=\xa019')],
    nearMiss: [brokerFileOfBytes('fileReservedTime=\t19')],
  },
];
