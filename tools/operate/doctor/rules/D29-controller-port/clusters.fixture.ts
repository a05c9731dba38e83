import {
  addresses,
  broker,
  type RuleTestCase,
  controller,
  embeddedControllerKeys,
  namesrv,
} from '../../testing/cluster.fixture.ts';

const onOther = broker(0, { controllerAddr: addresses.replaceAll('9878', '9879') });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D29/dialled', 'D4/not-covered'],
    bad: [controller(0, { listenPort: 9879 }), onOther],
    nearMiss: [controller(0, { listenPort: 9878 }), broker(0)],
  },
  {
    finds: ['D29/dialled', 'D4/not-covered'],
    bad: [controller(0, { controllerPort: 9879 }), onOther],
    nearMiss: [controller(0, { controllerPort: 9878 }), broker(0)],
  },
  {
    // In the near miss, listenPort is the NameServer's own port.
    finds: ['D29/invented'],
    bad: [namesrv({ ...embeddedControllerKeys, controllerPort: 9879 })],
    nearMiss: [namesrv({ ...embeddedControllerKeys, listenPort: 9879 })],
  },
  {
    finds: ['D29/idle'],
    bad: [controller(0, { listenPort: 9879 })],
    nearMiss: [controller(0, { listenPort: 0 })],
  },
];
