// The rollouts that the matrix walks through. Each set of a walk's changes that respects their order is one state.
import { ScenarioError } from '../../../base/errors.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { GroupMode } from '../../settings/step-traits.ts';
import type { SiteShape } from '../scenarios/cluster-site.ts';

export interface Change {
  readonly name: string;
  /** `move group` follows the built-in plan. `switch mode` only restarts the servers in controller mode. */
  readonly kind: 'upgrade' | 'embed controller' | 'move group' | 'switch mode';
  readonly servers: readonly string[];
  /** The changes that come first. They leave out the states that would add nothing. */
  readonly after: readonly string[];
}

export interface Walk {
  readonly name: string;
  readonly title: string;
  /** Its controllers are embedded in the first NameServers. */
  readonly shape: SiteShape;
  readonly roles: GroupMode;
  readonly hasNewNamesrvs?: true;
  readonly brokerSettings: Settings;
  /** The servers that describe a state, under their headings. */
  readonly parts: Readonly<Record<string, readonly string[]>>;
  readonly changes: readonly Change[];
}

/** Has a scenario for each walk. */
export const walksFeature = 'matrix/rollouts/walks.feature';

const namesrvs = ['namesrv-0', 'namesrv-1', 'namesrv-2'] as const;
const master = 'broker-a-0';
const slave = 'broker-a-1';
const groupA = [master, slave];
const threeMembers = [...groupA, 'broker-a-2'];
const groupB = ['broker-b-0', 'broker-b-1'];

const upgrade = (server: string, ...after: string[]): Change => ({
  name: server,
  kind: 'upgrade',
  servers: [server],
  after,
});
const inTurn = (servers: readonly string[]): Change[] =>
  servers.map((server, i) => upgrade(server, ...servers.slice(0, i)));
const switchMode = (...servers: string[]): Change => ({ name: 'mode', kind: 'switch mode', servers, after: [] });

const pair = {
  shape: { namesrvs: 1, controllers: 0, groups: 1, replicas: 2 },
  roles: 'fixed',
  brokerSettings: {},
  parts: { master: [master], slave: [slave] },
  changes: [upgrade(slave), upgrade(master)],
} as const;
const underController = { ...pair, shape: { ...pair.shape, controllers: 1 }, hasNewNamesrvs: true } as const;

export const walks: readonly Walk[] = [
  {
    name: 'to-controller-mode',
    title: 'Two NameServers and two groups that share a topic',
    shape: { namesrvs: 2, controllers: 1, embedsLater: true, groups: 2, replicas: 2 },
    roles: 'fixed',
    brokerSettings: { allAckInSyncStateSet: true },
    parts: { NameServers: namesrvs.slice(0, 2), 'group a': groupA, 'group b': groupB },
    // In this order, each group enters controller mode only once. A second time would repeat its epochs.
    changes: [
      upgrade(namesrvs[0]),
      { name: 'controller', kind: 'embed controller', servers: [namesrvs[0]], after: [namesrvs[0]] },
      { name: 'broker-a', kind: 'move group', servers: groupA, after: ['controller'] },
      upgrade(namesrvs[1], 'broker-a'),
      { name: 'broker-b', kind: 'move group', servers: groupB, after: [namesrvs[1]] },
    ],
  },
  {
    ...pair,
    name: 'synchronous-pair',
    title: 'Fixed roles, synchronous replication',
    brokerSettings: { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2, totalReplicas: 2 },
  },
  { ...pair, name: 'asynchronous-pair', title: 'Fixed roles, asynchronous replication' },
  {
    ...underController,
    name: 'master-switched-first',
    title: 'Both modes in one group, the master first',
    changes: [switchMode(master)],
  },
  {
    ...underController,
    name: 'slave-switched-first',
    title: 'Both modes in one group, the slave first',
    changes: [switchMode(slave)],
  },
  {
    ...pair,
    name: 'no-controller',
    title: 'Controller mode before any controller runs',
    shape: { ...pair.shape, controllers: 1, embedsLater: true },
    parts: { group: groupA },
    changes: [switchMode(...groupA)],
  },
  {
    name: 'dledger',
    title: 'A DLedger group',
    shape: { ...pair.shape, replicas: 3 },
    roles: 'dledger',
    brokerSettings: {},
    parts: { members: threeMembers },
    changes: inTurn(threeMembers),
  },
  {
    name: 'within-controller-mode',
    title: 'A rolling upgrade in controller mode',
    shape: { namesrvs: 3, controllers: 3, groups: 1, replicas: 2 },
    roles: 'elected',
    brokerSettings: { allAckInSyncStateSet: true },
    parts: { 'NameServers with controllers': namesrvs, brokers: groupA },
    changes: [...inTurn(namesrvs), ...inTurn([slave, master])],
  },
];

export function walkNamed(name: string): Walk {
  const walk = walks.find((candidate) => candidate.name === name);
  if (walk !== undefined) return walk;
  throw new ScenarioError(`"${name}" is not one of ${walks.map((known) => known.name).join(', ')}.`);
}
