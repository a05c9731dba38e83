import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import { healthySnapshot, replica } from '../../../../model/cluster/snapshot.fixture.ts';

const tables = replica(0).tables!;
const onMaster = (more: Partial<typeof tables>, isNew = false) => {
  const grown = { ...tables, ...more };
  return healthySnapshot({ brokers: [replica(0, { tables: grown, settled: isNew ? tables : grown }), replica(1)] });
};

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D56/tables'],
    bad: [],
    nearMiss: [],
    running: [
      onMaster({ topics: new Set([...tables.topics, 'Orders']) }),
      onMaster({ topics: new Set([...tables.topics, 'Orders']) }, true),
    ],
  },
  {
    finds: ['D56/offsets'],
    bad: [],
    nearMiss: [],
    running: [
      onMaster({ offsets: new Set([...tables.offsets, 'TopicTest@orders']) }),
      onMaster({ offsets: new Set([...tables.offsets, 'RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS']) }),
    ],
  },
];
