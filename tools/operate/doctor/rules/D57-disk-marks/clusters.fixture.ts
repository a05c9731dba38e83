import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import { healthySnapshot, replica } from '../../../../model/cluster/snapshot.fixture.ts';

const filled = (ratio: string, ...settings: readonly (readonly [string, string])[]) =>
  healthySnapshot({
    brokers: [replica(0, { runtime: { commitLogDiskRatio: ratio }, settings: new Map(settings) }), replica(1)],
  });

const inQueues = (ratio: string) => {
  const runtime = { commitLogDiskRatio: '0.4', consumeQueueDiskRatio: ratio };
  return healthySnapshot({ brokers: [replica(0, { runtime }), replica(1)] });
};

export const cases: readonly RuleTestCase[] = [
  { finds: ['D57/full'], bad: [], nearMiss: [], running: [filled('0.91'), filled('0.75')] },
  { finds: ['D57/full'], bad: [], nearMiss: [], running: [filled('0.904'), filled('0.75')] },
  { finds: ['D57/full'], bad: [], nearMiss: [], running: [inQueues('0.91'), inQueues('0.75')] },
  { finds: ['D57/deletes'], bad: [], nearMiss: [], running: [filled('0.86'), filled('0.75')] },
  {
    finds: ['D57/tight'],
    bad: [],
    nearMiss: [],
    running: [filled('0.17', ['diskMaxUsedSpaceRatio', '10']), filled('0.8', ['diskMaxUsedSpaceRatio', '80'])],
  },
];
