import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import {
  addressOf,
  healthySnapshot,
  namesrvWith,
  recordOf,
  recordWithNewId,
  replica,
} from '../../../../model/cluster/snapshot.fixture.ts';

const learner = new Map([...replica(1).settings!, ['asyncLearner', 'true']]);

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D54/out'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({ records: recordOf(0) }),
      healthySnapshot({ records: recordOf(0), brokers: [replica(0), replica(1, { settings: learner })] }),
    ],
  },
  {
    finds: ['D54/changed-store'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({
        records: recordWithNewId(addressOf(0)),
        namesrvs: [namesrvWith([], { groups: new Map() })],
        brokers: [replica(0, { brokerId: null })],
      }),
      healthySnapshot(),
    ],
  },
  {
    finds: ['D54/no-master'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({
        records: null,
        namesrvs: [namesrvWith([], { groups: new Map() })],
        brokers: [replica(1), replica(2)],
      }),
      // Near miss: the controllers have elected a new master.
      healthySnapshot({
        records: recordOf(1, 2),
        namesrvs: [namesrvWith([addressOf(1), addressOf(2)])],
        brokers: [replica(1), replica(2)],
      }),
    ],
  },
];
