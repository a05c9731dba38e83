import { setTimeout } from 'node:timers/promises';
import type { Targets } from '../../../lab/targets/targets.ts';
import { type GrowthTable, type GrowthRow, type BenchBroker, prepareBroker } from './one-broker.ts';

const sizes = [1_000, 4_000, 20_000];
const created = 200;
const settleMs = 12_000;
/** How long the idle brokers are measured: long enough for one registration and several offset flush intervals. */
const idleMs = 11_000;

/** Measures starting, adding a topic and idling, for growing numbers of topics that each have consumer offsets. */
export async function measureGrowthWithTopics(targets: Targets): Promise<GrowthTable> {
  await using resources = new AsyncDisposableStack();
  const brokers: { readonly broker: BenchBroker; readonly row: GrowthRow }[] = [];
  for (const size of sizes) {
    const broker = resources.use(await prepareBroker(targets));
    writeTopics(broker, size);
    const startMs = await broker.start();
    const oneMoreMs = await createTopics(broker);
    brokers.push({
      broker,
      row: { topics: size, 'start ms': startMs.toFixed(0), 'add a topic ms': oneMoreMs.toFixed(2) },
    });
  }
  // Wait for the flush of offsets and topics that follows a start.
  await setTimeout(settleMs);
  // The brokers can idle concurrently, because each is measured by its own CPU time.
  const before = brokers.map(({ broker }) => broker.cpuMs());
  await setTimeout(idleMs);
  const rows = brokers.map(({ broker, row }, i) =>
    Object.assign(row, { [`idle ms in ${idleMs / 1000} s`]: (broker.cpuMs() - before[i]!).toFixed(0) }),
  );
  return { what: 'topics', rows };
}

function writeTopics(broker: BenchBroker, size: number): void {
  const names = Array.from({ length: size }, (_, i) => `Topic-${i}`);
  const topic = {
    perm: 6,
    readQueueNums: 4,
    writeQueueNums: 4,
    topicFilterType: 'SINGLE_TAG',
    topicSysFlag: 0,
    order: false,
  };
  broker.writeTable('topics.json', {
    dataVersion: { counter: 1, stateVersion: 0, timestamp: 1 },
    topicConfigTable: Object.fromEntries(names.map((topicName) => [topicName, { ...topic, topicName }])),
  });
  broker.writeTable('consumerOffset.json', {
    offsetTable: Object.fromEntries(names.map((topicName) => [`${topicName}@CG_BENCH`, { 0: 1, 1: 1, 2: 1, 3: 1 }])),
  });
}

/** Creates additional topics, and returns the broker's CPU time per created topic in milliseconds. */
async function createTopics(broker: BenchBroker): Promise<number> {
  const { operator } = broker.cluster.observer;
  const before = broker.cpuMs();
  for (let i = 0; i < created; i++) {
    const topic = { topicName: `More-${i}`, readQueueNums: 4, writeQueueNums: 4, perm: 6 };
    await operator.createTopic(broker.address, topic);
  }
  return (broker.cpuMs() - before) / created;
}
