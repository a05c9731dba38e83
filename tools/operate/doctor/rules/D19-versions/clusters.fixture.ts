import {
  broker,
  type RuleTestCase,
  controller,
  embeddedControllerKeys,
  fixedBroker,
  namesrv,
  withController,
  usualCluster,
} from '../../testing/cluster.fixture.ts';

const movingTo = (version: string) => [0, 1].map((i) => fixedBroker(i, {}, { from: '5.4.0', version }));

export const cases: readonly RuleTestCase[] = [
  { finds: ['D19/advised-against'], bad: movingTo('5.5.0'), nearMiss: movingTo('5.5.1') },
  {
    finds: ['D19/no-such-server'],
    bad: [controller(0, {}, { version: '4.9.7' })],
    nearMiss: [controller(0), controller(1), controller(2)],
  },
  {
    finds: ['D19/old-namesrv'],
    bad: [namesrv({}, { version: '4.9.7' }), broker(0), broker(1)],
    nearMiss: [namesrv({}, { version: '4.9.7' }), ...usualCluster],
  },
  {
    finds: ['D19/no-controller'],
    bad: [namesrv(), broker(0), broker(1)],
    nearMiss: [namesrv(embeddedControllerKeys), ...[0, 1].map((i) => broker(i, { namesrvAddr: '10.0.0.1:9876' }))],
  },
  {
    finds: ['D19/new-broker'],
    bad: withController(controller(0, {}, { version: '5.1.0', assumed: true })),
    nearMiss: withController(controller(0, {}, { version: '5.1.1' })),
  },
  {
    finds: ['D19/mixed-controllers'],
    bad: [controller(0, {}, { version: '5.1.0', assumed: true }), controller(1)],
    nearMiss: [controller(0, {}, { version: '5.1.1' }), controller(1)],
  },
];
