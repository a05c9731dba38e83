import { type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';
import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { FolderOwner, Workload } from '../../../../model/deployment/platforms/workload.ts';

function inContainer(owner: FolderOwner): ConfFile {
  const place = { path: 'compose.yaml', line: 1 };
  const target = '/home/rocketmq/store';
  const workload: Workload = {
    ...place,
    kind: 'compose',
    name: 'broker',
    role: 'broker',
    replicas: 1,
    ports: [],
    mounts: [{ ...place, source: 'store', target, kind: 'file', owner }],
    environment: [],
    command: null,
    onHostNetwork: false,
    docker: {
      image: 'apache/rocketmq:5.3.3',
      others: [],
      names: ['broker'],
      neighbours: null,
      hasUnresolvedPorts: true,
      dropped: '',
      reads: { from: 'file', path: '/broker.conf' },
      clients: [],
      home: '/home/rocketmq',
    },
  };
  return new ConfFile({ ...fixedBroker(0, { storePathRootDir: null }).facts, workload });
}

function synchronousPair(hasVolumes: boolean): ConfFile[] {
  const like = inContainer('unknown').facts.workload!;
  const keys = { storePathRootDir: null, totalReplicas: 2, inSyncReplicas: 2 };
  return [fixedBroker(0, { ...keys, brokerRole: 'SYNC_MASTER' }), fixedBroker(1, keys)].map(({ facts }, i) => {
    const mounts = hasVolumes ? [{ ...like.mounts[0]!, source: `store-${i}` }] : [];
    return new ConfFile({ ...facts, workload: { ...like, mounts } });
  });
}

export const cases: readonly RuleTestCase[] = [
  { finds: ['D33/none-in-group'], bad: synchronousPair(false), nearMiss: synchronousPair(true) },
  {
    finds: ['D33/unwritable'],
    bad: [inContainer({ user: 0, group: 0, mode: 0o755 })],
    nearMiss: [inContainer({ user: 3000, group: 3000, mode: 0o755 })],
  },
  {
    finds: ['D33/no-folder'],
    bad: [inContainer('absent')],
    nearMiss: [inContainer({ user: 0, group: 0, mode: 0o777 })],
  },
];
