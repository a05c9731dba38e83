import {
  type RuleTestCase,
  controller,
  singleMachineCluster,
  loopbackPeer,
  withController,
} from '../../testing/cluster.fixture.ts';

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D1/loopback'],
    bad: withController(
      controller(0, { controllerDLegerPeers: `${loopbackPeer};n1-10.0.0.2:9878;n2-10.0.0.3:9878` }),
    ).slice(0, 1),
    nearMiss: singleMachineCluster,
  },
];
