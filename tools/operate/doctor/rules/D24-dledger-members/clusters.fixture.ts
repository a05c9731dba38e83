import { type RuleTestCase, dledgerBroker, dledgerGroup } from '../../testing/cluster.fixture.ts';

const members = 'n0-10.0.1.1:40911;n1-10.0.1.2:40911;n2-10.0.1.3:40911';
const onLoopback = 'n0-127.0.0.1:40911;n1-127.0.0.1:40912;n2-127.0.0.1:40913';
const others = [dledgerBroker(1), dledgerBroker(2)];
/** Three brokers of one machine, as in the sample files. */
const oneMachine = [0, 1, 2].map((i) =>
  dledgerBroker(i, {
    brokerIP1: '127.0.0.1',
    brokerIP2: null,
    namesrvAddr: '127.0.0.1:9876',
    listenPort: 30911 + 10 * i,
    storePathRootDir: `/data/${i}`,
    dLegerPeers: onLoopback,
  }),
);

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D24/peers'],
    bad: dledgerGroup({ dLegerPeers: members.replaceAll(';', ',') }),
    nearMiss: dledgerGroup({ dLegerPeers: `${members};` }),
  },
  {
    finds: ['D24/peers'],
    bad: dledgerGroup({ dLegerPeers: members.replaceAll(';', '; ') }),
    nearMiss: dledgerGroup({ dLegerPeers: members.replaceAll('10.0.1.', 'mq-') }),
  },
  {
    finds: ['D24/no-number'],
    bad: [0, 1, 2].map((i) =>
      dledgerBroker(i, { dLegerPeers: members.replaceAll('n', 'node'), dLegerSelfId: `node${i}` }),
    ),
    nearMiss: [0, 1, 2].map((i) =>
      dledgerBroker(i, { dLegerPeers: members.replaceAll('n', 'b'), dLegerSelfId: `b${i}` }),
    ),
  },
  { finds: ['D24/self-id'], bad: [dledgerBroker(0, { dLegerSelfId: 'n3' }), ...others], nearMiss: dledgerGroup() },
  { finds: ['D24/self-id'], bad: [dledgerBroker(0, { dLegerSelfId: null }), ...others], nearMiss: others },
  {
    // Separate groups may use the same member ids.
    finds: ['D24/self-id-twice'],
    bad: dledgerGroup({ dLegerSelfId: 'n0' }),
    nearMiss: [
      ...dledgerGroup(),
      dledgerBroker(0, {
        brokerName: 'broker-b',
        brokerIP1: '10.0.2.1',
        dLegerGroup: 'b',
        dLegerPeers: members.replaceAll('10.0.1.', '10.0.2.'),
      }),
    ],
  },
  {
    finds: ['D24/group-differs'],
    bad: [dledgerBroker(0, { dLegerGroup: 'b' }), ...others],
    nearMiss: dledgerGroup({ dLegerGroup: 'b' }),
  },
  {
    // The order of the peer list does not matter.
    finds: ['D24/peers-differ'],
    bad: [dledgerBroker(0, { dLegerPeers: members.replace('10.0.1.3', '10.0.1.4') }), ...others],
    nearMiss: [dledgerBroker(0, { dLegerPeers: members.split(';').reverse().join(';') }), ...others],
  },
  {
    finds: ['D24/address'],
    bad: dledgerGroup({ dLegerPeers: members.replace('10.0.1.3', '10.0.1.2') }),
    nearMiss: dledgerGroup({ dLegerPeers: members.replace('10.0.1.3:40911', '10.0.1.3:40912') }),
  },
  { finds: ['D24/loopback'], bad: dledgerGroup({ dLegerPeers: onLoopback }), nearMiss: oneMachine },
  {
    // Loopback peers copied from the samples: identical listen ports show that the brokers are on several machines.
    finds: ['D24/loopback'],
    bad: dledgerGroup({ dLegerPeers: onLoopback, brokerIP1: null, brokerIP2: null }),
    nearMiss: oneMachine,
  },
  {
    finds: ['D24/single'],
    bad: [dledgerBroker(0, { dLegerPeers: 'n0-10.0.1.1:40911' })],
    nearMiss: [dledgerBroker()],
  },
  {
    finds: ['D24/even'],
    bad: [0, 1].map((i) => dledgerBroker(i, { dLegerPeers: 'n0-10.0.1.1:40911;n1-10.0.1.2:40911' })),
    nearMiss: dledgerGroup(),
  },
  { finds: ['D24/group-missing'], bad: dledgerGroup({ dLegerGroup: null }), nearMiss: dledgerGroup() },
  {
    finds: ['D24/preferred'],
    bad: dledgerGroup({ preferredLeaderId: 'n0,n1' }),
    nearMiss: dledgerGroup({ preferredLeaderId: 'n0;n1' }),
  },
  {
    // A separate network for replication is legitimate.
    finds: ['D24/address'],
    bad: [dledgerBroker(0, { dLegerSelfId: 'n1' }), dledgerBroker(1, { dLegerSelfId: 'n0' }), dledgerBroker(2)],
    nearMiss: dledgerGroup({ dLegerPeers: members.replaceAll('10.0.1.', '10.9.1.') }),
  },
];
