import { broker, type RuleTestCase } from '../../testing/cluster.fixture.ts';
import { healthySnapshot, replica } from '../../../../model/cluster/snapshot.fixture.ts';

const running = (older: string, newer: string, second: Parameters<typeof replica>[1] = {}) =>
  healthySnapshot({ brokers: [replica(0, { release: older }), replica(1, { release: newer, ...second })] });
const ofItsOwn = { brokerName: 'broker-b', brokerId: 0 };
/** A broker of another cluster that only shares the NameServers. */
const ofOtherCluster = { ...ofItsOwn, cluster: 'test' };

export const cases: readonly RuleTestCase[] = [
  { finds: ['D59/replicas'], bad: [], nearMiss: [], running: [running('4.9.7', '5.3.3'), running('5.3.3', '5.3.3')] },
  {
    finds: ['D59/groups'],
    bad: [],
    nearMiss: [],
    running: [running('4.9.7', '5.3.3', ofItsOwn), running('4.9.7', '5.3.3', ofOtherCluster)],
  },
  {
    finds: ['D59/loses'],
    bad: [broker(1, {}, { version: '5.4.0', assumed: true })],
    nearMiss: [broker(1, {}, { version: '5.4.0', assumed: true })],
    running: [running('5.3.1', '5.4.0'), running('5.4.0', '5.4.0')],
  },
];
