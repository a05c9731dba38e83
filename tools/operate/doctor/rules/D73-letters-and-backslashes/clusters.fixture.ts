import { type RuleTestCase, brokerFileOfBytes, brokerFileOfText } from '../../testing/cluster.fixture.ts';

const utf8 = brokerFileOfText('brokerClusterName=订单\nbrokerName=a', {}, 'a.conf');
const gbk = brokerFileOfBytes('brokerClusterName=\xb6\xa9\xb5\xa5\nbrokerName=b', {}, 'b.conf');

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D73/eaten'],
    bad: [brokerFileOfText(String.raw`storePathRootDir=D:\data\new`)],
    nearMiss: [brokerFileOfText(String.raw`storePathRootDir=D\:/data/new`)],
  },
  {
    finds: ['D73/eaten'],
    bad: [brokerFileOfText(String.raw`metricsLabel=zone:a\b`)],
    nearMiss: [brokerFileOfText(String.raw`metricsLabel=zone:\"a\"`)],
  },
  {
    finds: ['D73/backslashes'],
    bad: [brokerFileOfText(String.raw`storePathRootDir=D:\\data\\new`)],
    nearMiss: [brokerFileOfText('storePathRootDir=D:/data/new')],
  },
  {
    finds: ['D73/letters'],
    bad: [brokerFileOfText(String.raw`brokerClusterName=\u8ba2\u5355`)],
    nearMiss: [brokerFileOfText('# 订单\nbrokerClusterName=orders')],
  },
  {
    finds: ['D73/bytes', 'D73/letters'],
    bad: [utf8, gbk],
    nearMiss: [brokerFileOfText('brokerClusterName=orders')],
  },
];
