import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import { addressOf, healthySnapshot, namesrvWith } from '../../../../model/cluster/snapshot.fixture.ts';

const other = { address: '10.0.0.8:9876' };
const [first] = healthySnapshot().namesrvs;

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D55/unlisted'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({ namesrvs: [first!, namesrvWith([], { ...other, groups: new Map() })] }),
      healthySnapshot({
        namesrvs: [first!, namesrvWith([], { ...other, groups: null })],
      }),
    ],
  },
  {
    finds: ['D55/other-master'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({ namesrvs: [first!, namesrvWith([addressOf(1), addressOf(0)], other)] }),
      healthySnapshot({ namesrvs: [first!, namesrvWith([addressOf(0), addressOf(1)], other)] }),
    ],
  },
  {
    finds: ['D55/no-broker'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({ namesrvs: [namesrvWith([], { groups: new Map() })], brokers: [], records: null }),
      healthySnapshot(),
    ],
  },
];
