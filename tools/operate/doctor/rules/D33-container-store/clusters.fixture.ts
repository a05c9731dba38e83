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

export const cases: readonly RuleTestCase[] = [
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
