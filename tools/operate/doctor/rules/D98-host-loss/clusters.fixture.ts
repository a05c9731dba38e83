import {
  broker,
  clusterWithBrokerKeys,
  controller,
  dledgerBroker,
  dledgerGroup,
  embeddedControllerKeys,
  fixedBroker,
  namesrv,
  type RuleTestCase,
  usualCluster,
} from '../../testing/cluster.fixture.ts';

const besideFirst = {
  brokerIP1: '10.0.1.1',
  brokerIP2: '10.0.1.1',
  listenPort: 11_911,
  haListenPort: 11_912,
  storePathRootDir: '/data/second',
};
const ownNamesrv = { namesrvAddr: '10.0.1.1:9876' };
const dLegerPeers = 'n0-10.0.1.1:40911;n1-10.0.1.1:40912;n2-10.0.1.3:40911';
const synchronous = fixedBroker(0, { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 });

/** A pair on 10.0.1.1 and 10.0.1.2, with controllers on the hosts that end in these numbers. */
function withControllersOn(hosts: readonly number[], isEmbedded = false) {
  const addresses = hosts.map((host, i) => `10.0.1.${host}:${9878 + i}`);
  const peers = { controllerDLegerPeers: addresses.map((address, i) => `n${i}-${address}`).join(';') };
  return [
    isEmbedded ? namesrv({ ...embeddedControllerKeys, ...peers }) : controller(0, peers),
    ...[0, 1].map((i) => broker(i, { controllerAddr: addresses.join(';'), namesrvAddr: '10.0.1.1:9876' })),
  ];
}

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D98/one-host'],
    bad: [fixedBroker(0, ownNamesrv), fixedBroker(1, { ...besideFirst, ...ownNamesrv })],
    nearMiss: [fixedBroker(0, ownNamesrv)],
  },
  {
    finds: ['D98/all-replicas'],
    bad: [fixedBroker(0), fixedBroker(1, besideFirst)],
    nearMiss: [fixedBroker(0), fixedBroker(1)],
  },
  {
    finds: ['D98/spare-replicas'],
    bad: [0, 1, 2].map((i) => broker(i, { minInSyncReplicas: 2, ...(i === 1 && besideFirst) })),
    nearMiss: [0, 1, 2].map((i) => broker(i, { minInSyncReplicas: 2 })),
  },
  {
    finds: ['D98/spare-replicas'],
    bad: [broker(0), broker(1, besideFirst), broker(2, { asyncLearner: true })],
    nearMiss: [broker(0), broker(1), broker(2, { asyncLearner: true })],
  },
  {
    finds: ['D98/dledger-majority'],
    bad: [0, 1, 2].map((i) => dledgerBroker(i, { dLegerPeers, ...(i === 1 && besideFirst) })),
    nearMiss: dledgerGroup(),
  },
  { finds: ['D2/single', 'D98/no-failover'], bad: withControllersOn([1]), nearMiss: withControllersOn([1, 2, 3]) },
  {
    finds: ['D2/even', 'D98/no-failover'],
    bad: withControllersOn([1, 2], true),
    nearMiss: withControllersOn([1, 2, 3], true),
  },
  { finds: ['D98/no-failover'], bad: withControllersOn([1, 2, 2]), nearMiss: withControllersOn([1, 1, 2, 2, 3]) },
  { finds: ['D98/controller-majority'], bad: withControllersOn([3, 3, 4]), nearMiss: withControllersOn([3, 4, 5]) },
  {
    finds: ['D98/all-namesrvs'],
    bad: clusterWithBrokerKeys({ namesrvAddr: '10.0.0.9:9876;10.0.0.9:9877' }),
    nearMiss: usualCluster,
  },
  {
    finds: ['D98/needed-slave'],
    bad: [synchronous, fixedBroker(1)],
    nearMiss: [synchronous, fixedBroker(1), fixedBroker(2)],
  },
];
