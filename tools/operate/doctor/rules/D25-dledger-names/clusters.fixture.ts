import { type RuleTestCase, dledgerBroker, dledgerGroup } from '../../testing/cluster.fixture.ts';

const members = 'n0-10.0.2.1:40911;n1-10.0.2.2:40911;n2-10.0.2.3:40911';
const second = (brokerName: string) =>
  [0, 1, 2].map((i) =>
    dledgerBroker(i, { brokerName, brokerIP1: `10.0.2.${i + 1}`, dLegerGroup: 'b', dLegerPeers: members }),
  );

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D25/names'],
    bad: [0, 1, 2].map((i) => dledgerBroker(i, { brokerName: `broker-${i}` })),
    // dLegerGroup and brokerName are independent of each other.
    nearMiss: dledgerGroup({ brokerName: 'broker-0', dLegerGroup: 'raft-0' }),
  },
  { finds: ['D25/names'], bad: dledgerGroup({ brokerName: null }), nearMiss: [dledgerBroker(0, { brokerName: null })] },
  {
    finds: ['D14/namesrvs', 'D25/clusters'],
    bad: [dledgerBroker(0), dledgerBroker(1), dledgerBroker(2, { brokerClusterName: 'Production' })],
    nearMiss: dledgerGroup({ brokerClusterName: 'Production' }),
  },
  {
    finds: ['D25/shared'],
    bad: [...dledgerGroup(), ...second('broker-a')],
    nearMiss: [...dledgerGroup(), ...second('broker-b')],
  },
];
