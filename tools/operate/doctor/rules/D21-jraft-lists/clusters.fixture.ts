import { addresses, type RuleTestCase, jRaft } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D21/default'],
    bad: [jRaft({ jRaftControllerRPCAddr: null })],
    nearMiss: [jRaft()],
  },
  {
    finds: ['D21/separator'],
    bad: [jRaft({ jRaftControllerRPCAddr: addresses })],
    nearMiss: [jRaft()],
  },
  {
    finds: ['D21/order'],
    bad: [jRaft({ jRaftControllerRPCAddr: '10.0.0.2:9878,10.0.0.1:9878,10.0.0.3:9878' })],
    nearMiss: [jRaft({ jRaftControllerRPCAddr: '10.1.0.1:9878,10.1.0.2:9878,10.1.0.3:9878' })],
  },
];
