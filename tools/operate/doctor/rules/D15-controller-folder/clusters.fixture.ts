import { type RuleTestCase, controller } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D15/renamed'],
    bad: [controller(0, { controllerStorePath: null }, { version: '5.1.4' })],
    nearMiss: [controller(0, { controllerStorePath: '/data/DledgerController' }, { version: '5.1.4' })],
  },
  {
    finds: ['D15/missing'],
    bad: [controller(0, {}, { controllerStore: { path: 'c', exists: false, empty: true } })],
    nearMiss: [controller(0, {}, { controllerStore: { path: 'c', exists: true, empty: false } })],
  },
];
