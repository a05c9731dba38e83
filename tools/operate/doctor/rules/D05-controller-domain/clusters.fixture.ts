import { broker, type RuleTestCase, controller, withBroker } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D5/no-switch'],
    bad: withBroker(broker(0, { controllerAddr: 'controllers.example.com:9878' })),
    nearMiss: [
      controller(0, { controllerDLegerPeers: 'n0-localhost:9878' }),
      broker(0, {
        brokerIP1: '127.0.0.1',
        brokerIP2: '127.0.0.1',
        namesrvAddr: '127.0.0.1:9876',
        controllerAddr: '127.0.0.1:9878',
      }),
    ],
  },
  {
    // Without the controllers' files, the name may well be that of a single controller.
    finds: ['D5/no-switch'],
    bad: withBroker(broker(0, { controllerAddr: 'controllers.example.com:9878' })),
    nearMiss: [broker(0, { controllerAddr: 'controllers.example.com:9878' })],
  },
  {
    finds: ['D5/one-of-them'],
    bad: withBroker(broker(0, { controllerAddr: '10.0.0.2:9878', fetchControllerAddrByDnsLookup: true })),
    nearMiss: withBroker(
      broker(0, { controllerAddr: 'controllers.example.com:9878', fetchControllerAddrByDnsLookup: true }),
    ),
  },
];
