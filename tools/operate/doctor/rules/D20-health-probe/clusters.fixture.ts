import { broker, type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D20/ha'],
    bad: [broker(0, { haListenPort: 20912 }, { version: '5.3.1', assumed: true })],
    nearMiss: [broker(0, { haListenPort: 20912 }, { version: '5.3.2', assumed: true })],
    probes: ['10.0.1.1:20912'],
  },
  {
    // In the near miss, the probe has the broker's HA port but another host.
    finds: ['D20/ha'],
    bad: [broker(1, { haListenPort: 20912 }, { version: '5.3.1', assumed: true })],
    nearMiss: [broker(0, { haListenPort: 20912 }, { version: '5.3.1', assumed: true })],
    probes: ['10.0.1.2:20912'],
  },
  {
    finds: ['D20/ha'],
    bad: [fixedBroker(0, { storePathCommitLog: '/data/store/commitlog' }, { version: '4.9.7', assumed: true })],
    nearMiss: [fixedBroker(0, {}, { version: '5.3.2', assumed: true })],
    probes: ['10912'],
  },
];
