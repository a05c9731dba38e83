import { availableParallelism } from 'node:os';
import path from 'node:path';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { reservePort } from '../../lab/machine/ports.ts';
import { probeTcpAddress } from '../../lab/machine/probe.ts';
import { createProcess } from '../../lab/machine/processes.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { discardEvent } from '../../lab/run/timeline.ts';
import {
  type SubprocessMeasurement,
  measureSendsInSubprocess,
  type SendProcessInput,
} from '../../lab/traffic/sends-subprocess.ts';
import { benchTopologies, startBenchCluster } from './bench-cluster.ts';
import { median, formatBenchTable } from './table.ts';
import { fileOf } from '../../base/paths/entry-points.ts';

interface Receiver {
  readonly namesrvAddrs: readonly string[];
  /** Process ids by name. The process that acknowledges sends comes first. */
  readonly pids: Readonly<Record<string, number>>;
}

interface Comparison {
  readonly header: SendProcessInput['header'];
  readonly bodyBytes: number;
  /** The measurements by receiver name, one for each round. */
  readonly runs: Readonly<Record<string, SubprocessMeasurement[]>>;
}

const topic = 'BenchTopic';
/**
 * How long each receiver warms up before the first round. In contrast, `warmUpMs` is how long each new producer process
 * warms up.
 */
const firstWarmUpMs = 3_000;
const warmUpMs = 1_000;
const measureMs = 1_500;
const rounds = 3;
const naive = 'naive server';
const headers = ['JSON', 'ROCKETMQ'] as const;
const bodySizes = [128, 1024] as const;
const readyDeadlineMs = 20_000;

export async function benchSend(targets: Targets, inFlight: number): Promise<void> {
  console.log(
    `${inFlight} sends in flight on one connection, ASYNC_FLUSH, 4 queues. Receivers are measured in turn; median of ${rounds} rounds of ${measureMs / 1000} s.`,
  );
  console.log(
    `${availableParallelism()} cores; producer, master, slave, NameServer and controller are separate processes, not pinned to cores.`,
  );
  await using resources = new AsyncDisposableStack();
  const receivers: Record<string, Receiver> = { [naive]: await startNaive(resources) };
  for (const shape of Object.keys(benchTopologies) as (keyof typeof benchTopologies)[])
    receivers[shape] = resources.use(await startBenchCluster(shape, targets, [topic]));
  for (const [name, receiver] of Object.entries(receivers))
    await measure(name, receiver, { inFlight, header: 'JSON', bodyBytes: 1024, warmUpMs: firstWarmUpMs });
  const comparisons: Comparison[] = [];
  for (const header of headers) {
    for (const bodyBytes of bodySizes) {
      const comparison = await compare(receivers, { inFlight, header, bodyBytes, warmUpMs });
      comparisons.push(comparison);
      const ratios = Object.keys(benchTopologies).map((shape) => `${shape} ${cpuRatio(comparison, shape)}`);
      console.log(`CPU : naive, ${header}, ${bodyBytes} B: ${ratios.join(', ')}`);
    }
  }
  console.log(`\n${render(comparisons)}`);
}

async function startNaive(resources: AsyncDisposableStack): Promise<Receiver> {
  const folder = resources.use(await temporaryFolder());
  const port = await reservePort();
  const address = `127.0.0.1:${port}`;
  const server = createProcess({
    name: 'naive',
    command: process.execPath,
    args: ['--disable-warning=ExperimentalWarning', fileOf('tools/suite/bench/naive-server.ts'), String(port)],
    env: {},
    workingFolder: folder.path,
    logFile: path.join(folder.path, 'naive.log'),
    isReady: async () => (await probeTcpAddress({ address, question: null, waitMs: 10 })).outcome === 'silent',
    note: discardEvent,
  });
  resources.use(server);
  await server.start();
  await server.waitReady(readyDeadlineMs);
  return { namesrvAddrs: [address], pids: { naive: server.pid! } };
}

type Load = Pick<SendProcessInput, 'inFlight' | 'header' | 'bodyBytes' | 'warmUpMs'>;

async function compare(receivers: Readonly<Record<string, Receiver>>, load: Load): Promise<Comparison> {
  const runs: Record<string, SubprocessMeasurement[]> = {};
  for (let round = 0; round < rounds; round++) {
    for (const [name, receiver] of Object.entries(receivers))
      (runs[name] ??= []).push(await measure(name, receiver, load));
  }
  return { header: load.header, bodyBytes: load.bodyBytes, runs };
}

async function measure(name: string, { namesrvAddrs, pids }: Receiver, load: Load): Promise<SubprocessMeasurement> {
  const measured = await measureSendsInSubprocess({ ...load, topic, measureMs, namesrvAddrs, pids });
  const { SEND_OK: acknowledged = 0, ...others } = measured.outcomes;
  if (acknowledged === 0 || Object.keys(others).length > 0)
    throw new Error(`${name}: not every send was acknowledged: ${JSON.stringify(measured.outcomes)}`);
  return measured;
}

function render(comparisons: readonly Comparison[]): string {
  const heading = ['receiver', 'header', 'body B', 'messages/s', 'p50 ms', 'p99 ms'];
  const cpu = ['broker CPU µs', 'slave CPU µs', 'producer CPU µs', 'messages/s : naive', 'CPU : naive'];
  const rows = comparisons.flatMap((comparison) =>
    Object.entries(comparison.runs).map(([name, caseRuns]) => {
      const { header, bodyBytes } = comparison;
      const middle = (of: (run: SubprocessMeasurement) => number) => median(caseRuns.map(of));
      return [
        name,
        header === 'JSON' ? 'JSON' : 'binary',
        String(bodyBytes),
        middle(({ acknowledgedPerSecond }) => acknowledgedPerSecond).toFixed(0),
        middle(({ p50Ms }) => p50Ms).toFixed(2),
        middle(({ p99Ms }) => p99Ms).toFixed(2),
        middle((run) => cpuPerMessage(run)[0]!).toFixed(1),
        cpuPerMessage(caseRuns[0]!).length > 1 ? middle((run) => cpuPerMessage(run)[1]!).toFixed(1) : '-',
        middle(({ ownCpuSeconds, outcomes }) => (ownCpuSeconds * 1e6) / outcomes.SEND_OK!).toFixed(1),
        ratio(comparison, name, ({ acknowledgedPerSecond }) => acknowledgedPerSecond),
        cpuRatio(comparison, name),
      ];
    }),
  );
  return formatBenchTable([...heading, ...cpu], rows);
}

/** The median ratio to the naive server. Runs are paired by round, to cancel out machine load. */
function ratio({ runs }: Comparison, name: string, of: (run: SubprocessMeasurement) => number): string {
  return median(runs[name]!.map((run, round) => of(run) / of(runs[naive]![round]!))).toFixed(2);
}

function cpuRatio(comparison: Comparison, name: string): string {
  return ratio(comparison, name, (run) => cpuPerMessage(run)[0]!);
}

/** CPU time per message in µs for each process, the acknowledging one first. */
function cpuPerMessage({ cpuSeconds, outcomes }: SubprocessMeasurement): number[] {
  return Object.values(cpuSeconds).map((seconds) => (seconds * 1e6) / outcomes.SEND_OK!);
}
