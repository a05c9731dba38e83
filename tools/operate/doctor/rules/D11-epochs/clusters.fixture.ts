import {
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  identity,
  store,
  withBroker,
} from '../../testing/cluster.fixture.ts';

const epochs = (...starts: number[]) => starts.map((startOffset, i) => ({ epoch: i + 1, startOffset }));

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D11/split'],
    bad: [
      controller(),
      broker(0, {}, { store: store({ identity: identity(1), epochs: epochs(0, 500, 800) }) }),
      broker(1, {}, { store: store({ identity: identity(2), epochs: epochs(0, 450) }) }),
    ],
    nearMiss: [
      controller(),
      broker(0, {}, { store: store({ identity: identity(1), epochs: epochs(0, 500, 800) }) }),
      broker(1, {}, { store: store({ identity: identity(2), epochs: epochs(0, 500) }) }),
    ],
  },
  {
    finds: ['D11/folder'],
    bad: withBroker(broker(0, { storePathEpochFile: '/data/store/' })),
    nearMiss: withBroker(broker(0, { storePathEpochFile: '/data/store/epochs' })),
  },
  ...(['folder', 'stops', 'lost'] as const).map((epochDamage) => ({
    finds: [`D11/${epochDamage}`],
    bad: withBroker(broker(0, {}, { store: store({ epochDamage }) })),
    nearMiss: [fixedBroker(0, {}, { store: store({ epochDamage }) })],
  })),
  {
    finds: ['D11/stale'],
    bad: [
      controller(0, {}, { controllerStore: { path: 'c', exists: true, empty: true } }),
      broker(0, {}, { store: store({ identity: identity(1), epochs: epochs(0) }) }),
    ],
    // No finding if another controller has the data, or may have it.
    nearMiss: [
      controller(0, {}, { controllerStore: { path: 'c', exists: true, empty: true } }),
      controller(1, {}, { controllerStore: { path: 'c', exists: true, empty: false } }),
      broker(0, {}, { store: store({ identity: identity(1), epochs: epochs(0) }) }),
    ],
  },
];
