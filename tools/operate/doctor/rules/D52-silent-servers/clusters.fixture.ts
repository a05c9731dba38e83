import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import {
  controllerAt,
  stoppedServerFields,
  healthySnapshot,
  namesrvWith,
  replica,
} from '../../../../model/cluster/snapshot.fixture.ts';

const cases_ = [
  ['master', { brokers: [replica(0, stoppedServerFields), replica(1)] }],
  ['slave', { brokers: [replica(0), replica(1, stoppedServerFields)] }],
  [
    'controller',
    { controllers: [controllerAt(0), controllerAt(1), controllerAt(2, { ...stoppedServerFields, metadata: null })] },
  ],
  [
    'namesrv',
    {
      namesrvs: [
        ...healthySnapshot().namesrvs,
        namesrvWith([], { ...stoppedServerFields, address: '10.0.0.8:9876', groups: null }),
      ],
    },
  ],
] as const;

/** A server that rejects a request still counts as responding. */
const refusing = healthySnapshot({
  brokers: [replica(0), replica(1, { settings: null })],
  unchecked: [{ subject: replica(1).address, what: 'its settings', reason: 'no permission' }],
});

/** A snapshot in which only these members of a three-member DLedger group are listed. */
const members = (...numbers: readonly number[]) => {
  const dLegerPeers = [0, 1, 2].map((number) => `n${number}-10.0.1.${number + 1}:40911`).join(';');
  const brokers = numbers.map((number) => {
    const settings = { enableDLegerCommitLog: 'true', dLegerPeers, dLegerSelfId: `n${number}` };
    return replica(number, { settings: new Map(Object.entries(settings)) });
  });
  return healthySnapshot({ brokers, controllers: [], records: null });
};

export const cases: readonly RuleTestCase[] = [
  ...cases_.map(([name, facts]): RuleTestCase => {
    return { finds: [`D52/${name}`], bad: [], nearMiss: [], running: [healthySnapshot(facts), refusing] };
  }),
  { finds: ['D52/member'], bad: [], nearMiss: [], running: [members(0, 2), members(0, 1, 2)] },
];
