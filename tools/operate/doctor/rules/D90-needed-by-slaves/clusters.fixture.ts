import { type RuleTestCase, dledgerBroker, fixedBroker } from '../../testing/cluster.fixture.ts';

const day = { fileReservedTime: 24 };
const hours = { fileReservedTime: 6 };
const early = { diskSpaceCleanForciblyRatio: 60 };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D90/short'],
    bad: [fixedBroker(0, hours), fixedBroker(1, hours)],
    nearMiss: [fixedBroker(0, day), fixedBroker(1, day)],
  },
  { finds: ['D90/short'], bad: [fixedBroker(0, hours), fixedBroker(1, day)], nearMiss: [fixedBroker(0, hours)] },
  {
    finds: ['D90/short'],
    bad: [fixedBroker(0, hours), fixedBroker(1, hours)],
    nearMiss: [0, 1, 2].map((number) => dledgerBroker(number, hours)),
  },
  {
    finds: ['D90/early'],
    bad: [fixedBroker(0, early), fixedBroker(1)],
    nearMiss: [fixedBroker(0, { ...early, diskMaxUsedSpaceRatio: 55 }), fixedBroker(1)],
  },
];
