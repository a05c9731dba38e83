import {
  broker,
  type RuleTestCase,
  file,
  fixedBroker,
  brokerFileOfText,
  usualCluster,
  withBroker,
} from '../../testing/cluster.fixture.ts';

const proxy = (namesrvAddr: string) =>
  file('rmq-proxy.json', 'proxy', { rocketMQClusterName: 'production', namesrvAddr });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D23/put-out'],
    bad: [brokerFileOfText('#namesrvAddr=10.0.0.9:9876\nbrokerName=a')],
    nearMiss: [brokerFileOfText('#namesrvAddr=10.0.0.8:9876\nnamesrvAddr=10.0.0.9:9876')],
  },
  {
    finds: ['D23/port'],
    bad: withBroker(broker(0, { namesrvAddr: '10.0.0.9;10.0.0.8:9876' })),
    nearMiss: withBroker(broker(0, { namesrvAddr: '10.0.0.9:9876;ns-2:9876;' })),
  },
  {
    finds: ['D23/port'],
    bad: withBroker(broker(0, { namesrvAddr: ';10.0.0.9:9876' })),
    nearMiss: withBroker(broker(0, { namesrvAddr: '10.0.0.9:9876;' })),
  },
  {
    finds: ['D23/blank'],
    bad: withBroker(broker(0, { namesrvAddr: '10.0.0.9:9876; 10.0.0.8:9876' })),
    nearMiss: withBroker(broker(0, { namesrvAddr: '' })),
  },
  {
    finds: ['D23/blank'],
    bad: [...usualCluster, proxy('10.0.0.9:9876; 10.0.0.8:9876')],
    nearMiss: [...usualCluster, proxy('10.0.0.9:9876;10.0.0.8:9876')],
  },
  {
    finds: ['D23/commas'],
    bad: [...usualCluster, proxy('10.0.0.9:9876;10.0.0.8:9876,10.0.0.7:9876')],
    nearMiss: [...usualCluster, proxy('10.0.0.9:9876;10.0.0.8:9876;10.0.0.7:9876')],
  },
  {
    finds: ['D23/scheme'],
    bad: withBroker(broker(0, { namesrvAddr: 'http://10.0.0.9:9876' })),
    nearMiss: withBroker(broker(0, { namesrvAddr: '10.0.0.9:9876' })),
  },
  {
    finds: ['D23/blank'],
    bad: [fixedBroker(0, { namesrvAddr: '10.0.0.9:9876 ' }, { version: '5.1.4', assumed: true })],
    nearMiss: [fixedBroker(0, { namesrvAddr: '10.0.0.9:9876 ' }, { version: '5.2.0', assumed: true })],
  },
];
