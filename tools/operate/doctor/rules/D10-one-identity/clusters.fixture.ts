import {
  type RuleTestCase,
  dledgerBroker,
  dledgerGroup,
  fixedBroker,
  onHostNetwork,
} from '../../testing/cluster.fixture.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';

/** A slave on the master's machine, with its own store. */
const neighbour = (keys: Parameters<typeof fixedBroker>[1]) =>
  fixedBroker(1, { listenPort: 10921, storePathRootDir: '/data/store-1', ...keys }, { host: '10.0.1.1' });

/** A member of a DLedger group that runs on one machine. */
const member = (i: number, keys: Parameters<typeof fixedBroker>[1]) =>
  dledgerBroker(i, {
    brokerIP1: '10.0.1.1',
    listenPort: 30911 + 10 * i,
    storePathRootDir: `/data/${i}`,
    dLegerPeers: 'n0-10.0.1.1:40911;n1-10.0.1.1:40912;n2-10.0.1.1:40913',
    ...keys,
  });

const mounting = (source: string, broker: ConfFile) =>
  onHostNetwork(broker, {
    mounts: [{ path: 'compose.yaml', line: 1, source, target: '/data/store', kind: 'file' }],
  });

const second = (brokerIP1: string) => fixedBroker(0, { brokerName: 'broker-b', brokerIP1, listenPort: 10911 });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D10/commit-log'],
    bad: [fixedBroker(0), neighbour({ storePathCommitLog: '/data/store/commitlog/' })],
    nearMiss: [fixedBroker(0), neighbour({ storePathCommitLog: '/data/commitlog' })],
  },
  {
    finds: ['D10/commit-log'],
    bad: [0, 1, 2].map((i) => member(i, { storePathDLedgerCommitLog: '/ssd/log' })),
    nearMiss: [0, 1, 2].map((i) => member(i, { storePathDLedgerCommitLog: `/ssd/log-${i}` })),
  },
  {
    finds: ['D10/folder'],
    bad: [fixedBroker(0), neighbour({ storePathRootDir: '/data/store/' })],
    nearMiss: [fixedBroker(0), neighbour({})],
  },
  {
    finds: ['D10/folder'],
    bad: [fixedBroker(0), fixedBroker(1, { listenPort: 10921 }, { host: '10.0.1.1' })],
    nearMiss: [
      fixedBroker(0),
      fixedBroker(1, { listenPort: 10921, storePathRootDir: '/data/store-1' }, { host: '10.0.1.1' }),
    ],
  },
  {
    finds: ['D10/folder'],
    bad: [
      mounting('/mnt/a', fixedBroker(0, {}, { host: '10.0.1.1' })),
      mounting('/mnt/a', fixedBroker(1, { listenPort: 10921 }, { host: '10.0.1.1' })),
    ],
    nearMiss: [
      mounting('/mnt/a', fixedBroker(0, {}, { host: '10.0.1.1' })),
      mounting('/mnt/b', fixedBroker(1, { listenPort: 10921 }, { host: '10.0.1.1' })),
    ],
  },
  { finds: ['D10/copied'], bad: [fixedBroker(), second('10.0.1.1')], nearMiss: [fixedBroker(), second('10.0.1.2')] },
  {
    finds: ['D10/copied'],
    bad: [dledgerBroker(0), dledgerBroker(1, { brokerIP1: '10.0.1.1' }), dledgerBroker(2)],
    nearMiss: dledgerGroup(),
  },
];
