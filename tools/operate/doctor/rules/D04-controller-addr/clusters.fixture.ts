import {
  addresses,
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  jRaft,
  peers,
  usualCluster,
  withBroker,
} from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D4/empty'],
    bad: withBroker(broker(0, { controllerAddr: null })),
    nearMiss: withBroker(fixedBroker(0, { brokerName: 'broker-b' })),
  },
  {
    finds: ['D4/namesrv'],
    bad: [broker(0, { controllerAddr: '10.0.0.9:9876' })],
    nearMiss: [broker(0, { controllerAddr: '10.0.0.9:9878' })],
  },
  {
    finds: ['D4/port'],
    bad: withBroker(broker(0, { controllerAddr: `${addresses};10.0.0.4` })),
    nearMiss: usualCluster,
  },
  {
    finds: ['D4/port'],
    bad: withBroker(broker(0, { controllerAddr: 'controllers.example.com', fetchControllerAddrByDnsLookup: true })),
    nearMiss: withBroker(
      broker(0, { controllerAddr: 'controllers.example.com:9878', fetchControllerAddrByDnsLookup: true }),
    ),
  },
  {
    finds: ['D4/blank'],
    bad: withBroker(broker(0, { controllerAddr: addresses.replaceAll(';', '; ') })),
    nearMiss: withBroker(broker(0, { controllerAddr: ` ${addresses} ` })),
  },
  {
    finds: ['D4/other-names'],
    bad: withBroker(broker(0, { controllerAddr: addresses.replace('10.0.0.1', 'controller-1') })),
    nearMiss: [
      controller(0, { controllerDLegerPeers: peers.replace('10.0.0.1', 'Controller-1') }),
      broker(0, { controllerAddr: addresses.replace('10.0.0.1', 'controller-1') }),
    ],
  },
  {
    finds: ['D4/stranger'],
    bad: withBroker(broker(0, { controllerAddr: `${addresses};10.0.0.4:9878` })),
    nearMiss: [broker(0, { controllerAddr: `${addresses};10.0.0.4:9878` })],
  },
  {
    finds: ['D4/raft-port'],
    bad: [jRaft(), broker(0, { controllerAddr: addresses.replaceAll('9878', '9880') })],
    nearMiss: [jRaft(), broker(0)],
  },
];
