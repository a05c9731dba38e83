import { type CaseOfClusters, savedBytes, savedText } from '../../testing/cluster.fixture.ts';

export const cases: readonly CaseOfClusters[] = [
  // The lines contain a no-break space, a zero-width space, a full-width = and a full-width colon.
  ...['listenPort\u00a0= 10921', '\u200blistenPort=10921', 'listenPort＝10921', 'brokerIP1：10.0.0.1'].map((line) => ({
    finds: ['D70/key'],
    bad: [savedText(line)],
    nearMiss: [savedText('\u00a0# listenPort = 10921\nlistenPort = 10911')],
  })),
  ...['fileReservedTime=\u00a019', 'fileReservedTime=19\u200b', 'fileReservedTime=１９', 'regionId=r1\u00a0'].map(
    (line) => ({
      finds: ['D70/value'],
      bad: [savedText(line)],
      nearMiss: [savedText(String.raw`fileReservedTime=\uff11\uff12`)],
    }),
  ),
  {
    finds: ['D70/value'],
    bad: [savedBytes('fileReservedTime=\xa019')],
    nearMiss: [savedBytes('fileReservedTime=\t19')],
  },
];
