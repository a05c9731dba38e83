import { type CaseOfClusters, savedBytes, savedText } from '../../testing/cluster.fixture.ts';

/** A cluster whose name is 订单, in UTF-8 and in GBK. */
const utf8 = savedText('brokerClusterName=订单\nbrokerName=a', {}, 'a.conf');
const gbk = savedBytes('brokerClusterName=\xb6\xa9\xb5\xa5\nbrokerName=b', {}, 'b.conf');

export const cases: readonly CaseOfClusters[] = [
  {
    finds: ['D73/eaten'],
    bad: [savedText(String.raw`storePathRootDir=D:\data\new`)],
    nearMiss: [savedText(String.raw`storePathRootDir=D\:/data/new`)],
  },
  {
    finds: ['D73/eaten'],
    bad: [savedText(String.raw`metricsLabel=zone:a\b`)],
    nearMiss: [savedText(String.raw`metricsLabel=zone:\"a\"`)],
  },
  {
    finds: ['D73/backslashes'],
    bad: [savedText(String.raw`storePathRootDir=D:\\data\\new`)],
    nearMiss: [savedText('storePathRootDir=D:/data/new')],
  },
  {
    finds: ['D73/letters'],
    bad: [savedText(String.raw`brokerClusterName=\u8ba2\u5355`)],
    nearMiss: [savedText('# 订单\nbrokerClusterName=orders')],
  },
  {
    finds: ['D73/bytes', 'D73/letters'],
    bad: [utf8, gbk],
    nearMiss: [savedText('brokerClusterName=orders')],
  },
];
