import type { Targets } from '../../../lab/targets/targets.ts';
import { measureSendsInSubprocess } from '../../../lab/traffic/sends-subprocess.ts';
import { type GrowthTable, type GrowthRow, type BenchBroker, prepareBroker } from './one-broker.ts';

const sizesMiB = [50, 200, 800];
const bodyBytes = 16_384;
const topic = { topicName: 'BenchTopic', readQueueNums: 4, writeQueueNums: 4, perm: 6 };

/** Measures the start time after a clean stop and after a kill, for logs of growing size within one segment. */
export async function measureGrowthWithLogSize(targets: Targets): Promise<GrowthTable> {
  await using broker = await prepareBroker(targets);
  await broker.start();
  await broker.cluster.observer.operator.createTopic(broker.address, topic);
  const rows: GrowthRow[] = [];
  let filledMiB = 0;
  for (const sizeMiB of sizesMiB) {
    while (filledMiB < sizeMiB) filledMiB += await fill(broker);
    await broker.stop();
    const afterStopMs = await broker.start();
    await broker.process.kill();
    const afterKillMs = await broker.start();
    rows.push({
      'log MiB': filledMiB.toFixed(0),
      'start after a stop ms': afterStopMs.toFixed(0),
      'after a kill ms': afterKillMs.toFixed(0),
    });
  }
  return { what: 'log MiB', rows };
}

/** Sends for half a second, and returns the MiB added. */
async function fill({ cluster }: BenchBroker): Promise<number> {
  const load = { topic: topic.topicName, bodyBytes, inFlight: 64, warmUpMs: 0, measureMs: 500 };
  const namesrvAddrs = cluster.addresses('namesrv');
  const { outcomes } = await measureSendsInSubprocess({ ...load, header: 'JSON', namesrvAddrs, pids: {} });
  return ((outcomes.SEND_OK ?? 0) * bodyBytes) / 1_048_576;
}
