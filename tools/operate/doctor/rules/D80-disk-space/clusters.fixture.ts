import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const old = { version: '4.9.7' };
const store = { storePathCommitLog: '/data/store/commitlog' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D80/too-late'],
    bad: [fixedBroker(0, { ...store, diskMaxUsedSpaceRatio: 95 }, old)],
    nearMiss: [fixedBroker(0, { ...store, diskMaxUsedSpaceRatio: 88 }, old)],
  },
  {
    finds: ['D80/no-effect'],
    bad: [fixedBroker(0, { diskMaxUsedSpaceRatio: 95 })],
    nearMiss: [fixedBroker(0, { diskMaxUsedSpaceRatio: 88 })],
  },
  {
    finds: ['D80/capped'],
    bad: [fixedBroker(0, { diskSpaceWarningLevelRatio: 95 })],
    nearMiss: [fixedBroker(0, { diskSpaceWarningLevelRatio: 80, diskSpaceCleanForciblyRatio: 75 })],
  },
];
