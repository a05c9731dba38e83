import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import { healthySnapshot, replica } from '../../../../model/cluster/snapshot.fixture.ts';

const waiting = { runtime: { ...replica(0).runtime, scheduleMessageOffset_1: '4,6', timerCongestNum: '1' } };

const behind = (messages: number) =>
  healthySnapshot({ brokers: [replica(0, { unread: [{ group: 'billing', messages, readUntilMs: 0 }] }), replica(1)] });

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D58/later'],
    bad: [],
    nearMiss: [],
    // A slave's counters are ignored: it delivers nothing, and does not know its master's progress.
    running: [
      healthySnapshot({ brokers: [replica(0, waiting), replica(1)] }),
      healthySnapshot({ brokers: [replica(0), replica(1, waiting)] }),
    ],
  },
  {
    finds: ['D58/unread'],
    bad: [],
    nearMiss: [],
    running: [behind(1000), behind(999)],
  },
];
