import type { RuleTestCase } from '../../testing/cluster.fixture.ts';
import { controllerAt, stoppedServerFields, healthySnapshot } from '../../../../model/cluster/snapshot.fixture.ts';

const silent = { ...stoppedServerFields, metadata: null };
const lost = { ...controllerAt(1).metadata!, controllerLeaderAddress: null, controllerLeaderId: null };

/** A controller of another cluster that shares the NameServers. */
const other = (number: number, facts: Parameters<typeof controllerAt>[1] = {}) => {
  const { metadata } = controllerAt(number);
  const lonePeer = { ...metadata!, peers: ['n0:10.0.2.1:9878'] };
  return controllerAt(number, { address: `10.0.2.${number + 1}:9878`, metadata: lonePeer, ...facts });
};
const follower = controllerAt(1).metadata!;

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D52/controller', 'D53/no-leader'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({
        controllers: [controllerAt(0, silent), controllerAt(1, { metadata: lost }), controllerAt(2, silent)],
        records: null,
      }),
      healthySnapshot({ controllers: [controllerAt(0), controllerAt(1, { metadata: lost }), controllerAt(2)] }),
    ],
  },
  {
    finds: ['D53/no-leader'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({
        controllers: [controllerAt(0), other(0, { metadata: { ...lost, peers: ['n0:10.0.2.1:9878'] } })],
      }),
      // Near miss: the follower's leader may be known here under another address.
      healthySnapshot({ controllers: [controllerAt(1, { metadata: follower })] }),
    ],
  },
  {
    finds: ['D53/releases'],
    bad: [],
    nearMiss: [],
    running: [
      healthySnapshot({ controllers: [controllerAt(0), controllerAt(1, { release: '5.5.0' })] }),
      healthySnapshot({
        controllers: [controllerAt(0), controllerAt(1, { release: null }), other(0, { release: '5.5.0' })],
      }),
    ],
  },
];
