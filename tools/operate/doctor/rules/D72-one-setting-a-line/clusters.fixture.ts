import { type RuleTestCase, brokerFileOfText } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D72/swallowed'],
    bad: [brokerFileOfText('storePathRootDir=D:/data\\\nbrokerId=0')],
    nearMiss: [brokerFileOfText('namesrvAddr=10.0.0.1:9876;\\\n  10.0.0.2:9876\nbrokerId=0')],
  },
  {
    finds: ['D72/second'],
    bad: [brokerFileOfText('brokerName=broker-a brokerId=0')],
    nearMiss: [brokerFileOfText('messageDelayLevel=1s 5s 10s')],
  },
  {
    finds: ['D72/prefix'],
    bad: [brokerFileOfText('export brokerId=0')],
    nearMiss: [brokerFileOfText('#export brokerId=0\nbrokerId=0')],
  },
  {
    finds: ['D72/mark'],
    bad: [brokerFileOfText('brokerId=0;')],
    nearMiss: [brokerFileOfText('namesrvAddr=10.0.0.1:9876;')],
  },
  {
    finds: ['D72/mark'],
    bad: [brokerFileOfText('brokerName == broker-a')],
    nearMiss: [brokerFileOfText('brokerName: broker-a')],
  },
];
