import { type RuleTestCase, embeddedControllerKeys, namesrv } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D3/port'],
    bad: [namesrv({ ...embeddedControllerKeys, listenPort: 9878 })],
    nearMiss: [namesrv(embeddedControllerKeys)],
  },
];
