import {
  broker,
  type RuleTestCase,
  controller,
  dledgerBroker,
  file,
  fixedBroker,
  namesrv,
  onHostNetwork,
  peers,
  withBroker,
} from '../../testing/cluster.fixture.ts';

const overrides = { rocketMQClusterName: 'production' };

/** A DLedger group as in the sample files: 30911, 30921 and 30931 are its listen ports. */
const oneMachine = (members: readonly string[]) =>
  members.map((_, i) =>
    dledgerBroker(i, {
      brokerIP1: null,
      brokerIP2: null,
      namesrvAddr: '127.0.0.1:9876',
      listenPort: 30911 + 10 * i,
      storePathRootDir: `/data/${i}`,
      dLegerPeers: members.join(';'),
    }),
  );

const unplaced = { brokerIP1: null, brokerIP2: null };
const other = { ...unplaced, brokerName: 'broker-b', brokerRole: 'ASYNC_MASTER', brokerId: 0 };

export const cases: readonly RuleTestCase[] = [
  {
    // Docker runs all containers of a file on one machine, while Kubernetes spreads pods with conflicting ports.
    finds: ['D13/between'],
    bad: [fixedBroker(0, unplaced), fixedBroker(0, other)].map((file) => onHostNetwork(file)),
    nearMiss: [fixedBroker(0, unplaced), fixedBroker(0, other)].map((file) =>
      onHostNetwork(file, { kind: 'kubernetes' }),
    ),
  },
  {
    finds: ['D13/within'],
    bad: withBroker(broker(0, { haListenPort: 10909 })),
    nearMiss: withBroker(broker(0, { haListenPort: 10910 })),
  },
  {
    // Release 4.9 ignores haListenPort and always uses listenPort + 1.
    finds: ['D13/between'],
    bad: [
      fixedBroker(0, { haListenPort: 20912 }, { version: '4.9.7' }),
      fixedBroker(1, { listenPort: 10912, storePathRootDir: '/data/1' }, { version: '4.9.7', host: '10.0.1.1' }),
    ],
    nearMiss: [
      fixedBroker(0, { haListenPort: 20912 }),
      fixedBroker(1, { listenPort: 10912, storePathRootDir: '/data/1' }, { host: '10.0.1.1' }),
    ],
  },
  {
    finds: ['D13/between'],
    bad: [
      fixedBroker(0, { metricsExporterType: 'PROM' }),
      file(
        'rmq-proxy.json',
        'proxy',
        { ...overrides, metricsExporterType: 'PROM', grpcServerPort: 8081 },
        { host: '10.0.1.1' },
      ),
    ],
    nearMiss: [
      fixedBroker(0, { metricsExporterType: 'PROM' }),
      file(
        'rmq-proxy.json',
        'proxy',
        { ...overrides, metricsExporterType: 'PROM', metricsPromExporterPort: 5558 },
        { host: '10.0.1.1' },
      ),
    ],
  },
  {
    finds: ['D13/between'],
    bad: [namesrv({}, { host: '10.0.0.1' }), controller(0, { controllerDLegerPeers: peers.replace('9878', '9876') })],
    nearMiss: [namesrv({}, { host: '10.0.0.1' }), controller(0)],
  },
  {
    finds: ['D13/raft'],
    bad: oneMachine(['n0-127.0.0.1:30921', 'n1-127.0.0.1:30931', 'n2-127.0.0.1:30941']),
    // A DLedger member has no HA port, so listenPort + 1 is free.
    nearMiss: oneMachine(['n0-127.0.0.1:30912', 'n1-127.0.0.1:30922', 'n2-127.0.0.1:30932']),
  },
  {
    finds: ['D13/neighbours'],
    bad: [fixedBroker(0, unplaced), fixedBroker(1, { ...other, listenPort: 10912 })],
    nearMiss: [fixedBroker(0, unplaced), fixedBroker(1, { ...other, listenPort: 10921 })],
  },
];
