import {
  addresses,
  broker,
  type RuleTestCase,
  controller,
  jRaft,
  singleMachineCluster,
  peers,
  usualCluster,
  withController,
} from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D2/peers'],
    bad: withController(controller(0, { controllerDLegerPeers: peers.replace('n1-', 'n0-') })),
    nearMiss: usualCluster,
  },
  {
    finds: ['D2/peers'],
    bad: [controller(0, { controllerDLegerPeers: peers.replaceAll(';', ',') })],
    nearMiss: [controller(0, { controllerDLegerPeers: `${peers};` })],
  },
  {
    finds: ['D2/peers'],
    bad: [controller(0, { controllerDLegerPeers: peers.replaceAll(';', '; ') })],
    nearMiss: [controller(0)],
  },
  {
    finds: ['D2/self-id'],
    bad: withController(jRaft({ jRaftServerId: '10.0.0.4:9880' })),
    nearMiss: withController(jRaft()),
  },
  {
    finds: ['D2/group-missing'],
    bad: withController(controller(0, { controllerDLegerGroup: null })),
    nearMiss: withController(jRaft({ jRaftGroupId: null })),
  },
  {
    finds: ['D2/peers-differ'],
    bad: [
      controller(0),
      controller(1, { controllerDLegerPeers: `${peers};n3-10.0.0.4:9878` }),
      broker(0, { controllerAddr: `${addresses};10.0.0.4:9878` }),
      broker(1, { controllerAddr: `${addresses};10.0.0.4:9878` }),
    ],
    nearMiss: [controller(0), controller(1), broker(0), broker(1)],
  },
  {
    finds: ['D2/address'],
    bad: [0, 1].map((i) => controller(i, { controllerDLegerPeers: peers.replace('10.0.0.3', '10.0.0.2') })),
    nearMiss: [0, 1].map((i) => controller(i)),
  },
  {
    // A controller behind NAT may bind to a different network than its peer entry's.
    finds: ['D2/address'],
    bad: [controller(0, { bindAddress: '10.0.0.7' })],
    nearMiss: [controller(0, { bindAddress: '172.31.0.7' })],
  },
  {
    finds: ['D2/single'],
    bad: [controller(0, { controllerDLegerPeers: 'n0-10.0.0.1:9878' })],
    nearMiss: singleMachineCluster,
  },
  {
    finds: ['D2/even'],
    bad: [controller(0, { controllerDLegerPeers: `${peers};n3-10.0.0.4:9878` })],
    nearMiss: [controller(0, { controllerDLegerPeers: `${peers};n3-10.0.0.4:9878;n4-10.0.0.5:9878` })],
  },
];
