import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Cluster } from '../../../lab/cluster/cluster.ts';
import { plannedAddress } from '../../../lab/cluster/plan-servers.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { serverCpuSeconds } from '../../../lab/machine/process-stat.ts';
import type { LabProcess } from '../../../lab/machine/processes.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { readTopology } from '../../../lab/settings/topology.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import { benchTopologies } from '../bench-cluster.ts';

const name = 'broker-a-0';

/** A broker that has not been started, with its NameServer. Disposal stops both. */
export interface BenchBroker extends AsyncDisposable {
  readonly cluster: Cluster;
  readonly process: LabProcess;
  readonly address: string;
  /** Writes a metadata file into the broker's store. Call it before the first start. */
  writeTable(file: string, content: object): void;
  /** Starts the broker, and returns the CPU time in milliseconds that it used until it was ready. */
  start(): Promise<number>;
  stop(): Promise<void>;
  cpuMs(): number;
}

export async function prepareBroker(targets: Targets): Promise<BenchBroker> {
  await using resources = new AsyncDisposableStack();
  const folder = resources.use(await temporaryFolder());
  const profile = readProfile(targets.defaultProfile);
  const cluster = await Cluster.start(readTopology(...benchTopologies['one broker']), {
    targets,
    profile,
    seed: 1,
    evidenceFolder: folder.path,
    config: { broker: { registerNameServerPeriod: 10_000 } },
    heldBack: [name],
  });
  resources.use(cluster);
  const { process, config } = cluster.prepared(name);
  const cpuMs = () => 1000 * serverCpuSeconds(process.pid!);
  const owned = resources.move();
  return {
    cluster,
    process,
    address: plannedAddress(cluster.server(name)),
    writeTable(file, content) {
      const tables = path.join(String(config.storePathRootDir), 'config');
      mkdirSync(tables, { recursive: true });
      writeFileSync(path.join(tables, file), JSON.stringify(content));
    },
    async start() {
      await process.start();
      await process.waitReady(profile.deadlines.ready);
      return cpuMs();
    },
    stop: () => process.stop(profile.deadlines.stop),
    cpuMs,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** A table row. The first column is the quantity that grows. */
export type GrowthRow = Readonly<Record<string, number | string>>;

export interface GrowthTable {
  /** Heading of the first column. */
  readonly what: string;
  readonly rows: readonly GrowthRow[];
}
