import {
  type RuleTestCase,
  file,
  fixedBroker,
  type Keys,
  clusterWithBrokerKeys,
  usualCluster,
} from '../../testing/cluster.fixture.ts';

const proxy = (keys: Keys) => file('rmq-proxy.json', 'proxy', { rocketMQClusterName: 'production', ...keys });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D67/cluster'],
    bad: [...usualCluster, proxy({ rocketMQClusterName: null })],
    nearMiss: [...usualCluster, proxy({ rocketMQClusterName: null, proxyMode: 'local' })],
  },
  {
    finds: ['D67/no-route', 'D67/no-timer'],
    bad: [...clusterWithBrokerKeys({ timerWheelEnable: false, brokerTopicEnable: false }), proxy({})],
    nearMiss: clusterWithBrokerKeys({ timerWheelEnable: false, brokerTopicEnable: false }),
  },
  {
    finds: ['D67/old-broker'],
    bad: [fixedBroker(0, {}, { version: '4.9.7' }), proxy({})],
    nearMiss: [fixedBroker(0), proxy({})],
  },
  {
    finds: ['D67/namesrvs'],
    bad: [...usualCluster, proxy({ namesrvAddr: '10.0.0.8:9876' })],
    nearMiss: [...usualCluster, proxy({ namesrvAddr: 'mq.example.com:9876' })],
  },
];
