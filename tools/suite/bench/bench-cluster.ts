import { awaitGroupOnline } from '../../lab/assertions/roles/group.ts';
import type { NamesrvGroupView } from '../../lab/cluster/observer.ts';
import { plannedAddress } from '../../lab/cluster/plan-servers.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { until } from '../../base/waiting/until.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { readTopology } from '../../lab/settings/topology.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { Trial } from '../../lab/trial/trial.ts';

export const benchTopologies = {
  'one broker': ['nameservers/new-without-controller', 'brokers/single'],
  'pair, all in sync acknowledge': ['nameservers/new-and-controller', 'brokers/controller-mode'],
} as const;

/** One running broker group, with topics of 4 queues. */
export interface BenchCluster extends AsyncDisposable {
  readonly trial: Trial;
  readonly folder: string;
  readonly namesrvAddrs: readonly string[];
  /** The master's address, as `host:port`. */
  readonly master: string;
  /** The brokers' process ids by name, the master first. */
  readonly pids: Readonly<Record<string, number>>;
}

/**
 * Starts a broker group for a benchmark and creates its topics. Resolves when every NameServer has a route for each
 * topic.
 * @param broker settings that override the benchmark's defaults
 */
export async function startBenchCluster(
  shape: keyof typeof benchTopologies,
  targets: Targets,
  topics: readonly string[],
  broker: Settings = {},
): Promise<BenchCluster> {
  await using resources = new AsyncDisposableStack();
  const folder = resources.use(await temporaryFolder());
  const trial = await Trial.start({
    topology: readTopology(...benchTopologies[shape]),
    targets,
    profile: readProfile(targets.defaultProfile),
    seed: 1,
    evidenceFolder: folder.path,
    config: { broker: { allAckInSyncStateSet: true, flushDiskType: 'ASYNC_FLUSH', ...broker } },
    observe: () => undefined,
  });
  resources.use(trial);
  await awaitGroupOnline(trial);
  const { cluster, operator, replicas } = trial;
  // The first broker of a group starts alone and becomes its master.
  const master = plannedAddress(replicas[0]!);
  for (const topicName of topics) {
    await operator.createTopic(master, { topicName, readQueueNums: 4, writeQueueNums: 4, perm: 6 });
    const isRouted = (routes: readonly NamesrvGroupView[]) => routes.every((route) => route.master === master);
    await until('the topic has a route', () => trial.routes(topicName), isRouted, trial.within('online'));
  }
  const pids = replicas.map(({ name }) => [name, cluster.process(name).pid!] as const);
  const owned = resources.move();
  return {
    trial,
    folder: folder.path,
    namesrvAddrs: cluster.addresses('namesrv'),
    master,
    pids: Object.fromEntries(pids),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
