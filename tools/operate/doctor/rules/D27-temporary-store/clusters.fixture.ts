import { type RuleTestCase, fixedBroker, singleMachineCluster } from '../../testing/cluster.fixture.ts';

const local = { brokerIP1: '127.0.0.1', brokerIP2: '127.0.0.1', namesrvAddr: '127.0.0.1:9876' };

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D27/temporary'],
    bad: [fixedBroker(0, { storePathRootDir: '/tmp/rmqstore' })],
    nearMiss: [fixedBroker(0, { storePathRootDir: '/data/tmp/rmqstore' })],
  },
  {
    finds: ['D27/temporary'],
    bad: [fixedBroker(0, { storePathCommitLog: '/var/tmp/commitlog' })],
    nearMiss: [fixedBroker(0, { storePathCommitLog: '/tmpfs/commitlog' })],
  },
  {
    finds: ['D27/trial'],
    bad: [fixedBroker(0, { ...local, storePathRootDir: '/tmp/rmqstore/node00' })],
    nearMiss: singleMachineCluster,
  },
];
