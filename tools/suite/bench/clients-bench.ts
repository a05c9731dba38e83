import { mkdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import type { Targets } from '../../lab/targets/targets.ts';
import { type BenchCluster, benchTopologies, startBenchCluster } from './bench-cluster.ts';
import {
  type ClientLoad,
  type ClientLoadRun,
  clientVersion,
  prepareClientLoad,
  startClientLoad,
} from './client-load.ts';
import { tunedForThroughput } from './java-options.ts';
import { median, formatBenchTable } from './table.ts';

export interface ClientsBenchOptions {
  /** The targets to measure, which must already be prepared. Ratios are relative to the last target. */
  readonly targets: readonly Targets[];
  readonly rounds: number;
}

interface Contender {
  readonly version: string;
  readonly client: ClientLoad;
}

const threads = 64;
const sendMs = 2_000;
/** Unmeasured rounds, in which servers and clients JIT-compile their hot paths. */
const warmUps = 3;
/**
 * The maximum number of messages to consume in one round. A consumer can receive only what earlier rounds have sent.
 */
const maxConsumedPerRound = 60_000;
const topics = ['Bench128', 'Bench1024'];
const work: Readonly<Record<string, (round: number) => string>> = {
  'send 128 B': () => `send Bench128 128 ${threads} ${sendMs}`,
  'send 1 KiB': () => `send Bench1024 1024 ${threads} ${sendMs}`,
  'consume 1 KiB': (round) => `consume Bench1024 CG_BENCH_${round + warmUps} ${maxConsumedPerRound}`,
};

/**
 * Runs Apache's Java client against each target in turn for several rounds. Prints the medians, and ratios paired by
 * round.
 */
export async function benchClients({ targets, rounds }: ClientsBenchOptions): Promise<void> {
  console.log(
    `Java client ${clientVersion}: ${threads} threads send for ${sendMs / 1000} s, one message at a time each; a push consumer ` +
      `receives up to ${maxConsumedPerRound} messages. Median of ${rounds} rounds after ${warmUps} of warm-up.`,
  );
  console.log(
    `${availableParallelism()} cores for servers and clients. Every JVM has full JIT compilation and 1 GiB of heap. ASYNC_FLUSH, 4 queues.`,
  );
  const classPath = await prepareClientLoad();
  const ratios = targets.length > 1 ? ['messages/s vs last', 'broker CPU vs last'] : [];
  const heading = ['messages/s', 'broker CPU µs', 'slave CPU µs', 'client CPU µs', ...ratios];
  for (const shape of Object.keys(benchTopologies) as (keyof typeof benchTopologies)[]) {
    await using resources = new AsyncDisposableStack();
    const contenders: Contender[] = [];
    for (const target of targets) {
      const cluster = resources.use(await startBenchCluster(shape, tunedForThroughput(target), topics));
      const client = resources.use(await startClientLoad(classPath, loadOf(cluster)));
      contenders.push({ version: target.new.version, client });
    }
    console.log(`started: ${shape}, of ${contenders.map(({ version }) => version).join(' and ')}`);
    const measured = await measure(contenders, rounds);
    const rows = Object.entries(measured).flatMap(([what, runs]) => rowsOf(what, contenders, runs));
    console.log(`\n${formatBenchTable([shape, ...heading], rows)}\n`);
  }
}

function loadOf({ folder, namesrvAddrs, pids }: BenchCluster) {
  const clientFolder = path.join(folder, 'client');
  mkdirSync(clientFolder);
  return { folder: clientFolder, namesrvAddrs, pids: Object.values(pids) };
}

/**
 * Runs every workload on every contender, for the warm-up rounds and then for the measured rounds.
 * @returns for each workload, a list of runs per contender
 */
async function measure(contenders: readonly Contender[], rounds: number): Promise<Record<string, ClientLoadRun[][]>> {
  const measured: Record<string, ClientLoadRun[][]> = {};
  for (let round = 1 - warmUps; round <= rounds; round++) {
    for (const [what, order] of Object.entries(work)) {
      const runs = (measured[what] ??= contenders.map(() => []));
      // Alternate the order of the contenders, because a server is still flushing and compiling after its turn.
      const turns = [...contenders.entries()];
      for (const [i, { client }] of round % 2 === 0 ? turns.toReversed() : turns) {
        const run = await client.run(order(round));
        if (round > 0) runs[i]!.push(run);
      }
    }
    if (round >= 0) console.log(round === 0 ? 'warmed up' : `measured: round ${round}`);
  }
  return measured;
}

function rowsOf(what: string, contenders: readonly Contender[], runs: readonly ClientLoadRun[][]): string[][] {
  const last = runs.at(-1)!;
  return contenders.map(({ version }, i) => {
    const clientRuns = runs[i]!;
    const cpu = (of: (run: ClientLoadRun) => number | undefined) => {
      const values = clientRuns.map(of);
      return values.includes(undefined) ? '-' : median(values as number[]).toFixed(1);
    };
    const ratio = (of: (run: ClientLoadRun) => number) =>
      median(clientRuns.map((run, round) => of(run) / of(last[round]!)));
    const ratios = [ratio(({ messagesPerSecond }) => messagesPerSecond), ratio(({ serverMicros }) => serverMicros[0]!)];
    return [
      `${what}: ${version}`,
      median(clientRuns.map(({ messagesPerSecond }) => messagesPerSecond)).toFixed(0),
      cpu(({ serverMicros }) => serverMicros[0]),
      cpu(({ serverMicros }) => serverMicros[1]),
      cpu(({ clientMicros }) => clientMicros),
      ...(contenders.length > 1 ? ratios.map((value) => value.toFixed(2)) : []),
    ];
  });
}
