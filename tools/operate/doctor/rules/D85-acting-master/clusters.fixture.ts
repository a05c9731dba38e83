import { type RuleTestCase, fixedBroker, namesrv } from '../../testing/cluster.fixture.ts';

const pair = [0, 1].map((number) => fixedBroker(number, { enableSlaveActingMaster: true }));

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D85/unsupported'],
    bad: [namesrv(), ...pair],
    nearMiss: [namesrv({ supportActingMaster: true }), ...pair],
  },
];
