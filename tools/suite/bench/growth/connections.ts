import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { Targets } from '../../../lab/targets/targets.ts';
import { measureSendsInSubprocess } from '../../../lab/traffic/sends-subprocess.ts';
import { type GrowthTable, type GrowthRow, type BenchBroker, prepareBroker } from './one-broker.ts';

const sizes = [100, 1_000, 5_000];
const idleMs = 5_000;
const topic = { topicName: 'BenchTopic', readQueueNums: 4, writeQueueNums: 4, perm: 6 };

/** Measures the CPU cost of idle connections, and their effect on the cost of a send on another connection. */
export async function measureGrowthWithConnections(targets: Targets): Promise<GrowthTable> {
  await using broker = await prepareBroker(targets);
  await broker.start();
  await broker.cluster.observer.operator.createTopic(broker.address, topic);
  await sendMicros(broker);
  const sockets: Socket[] = [];
  const rows: GrowthRow[] = [];
  try {
    for (const size of sizes) {
      while (sockets.length < size) sockets.push(await opened(broker.address));
      const before = broker.cpuMs();
      await setTimeout(idleMs);
      const idle = (broker.cpuMs() - before).toFixed(0);
      const send = (await sendMicros(broker)).toFixed(1);
      rows.push({ connections: size, [`idle ms in ${idleMs / 1000} s`]: idle, 'one send µs': send });
    }
  } finally {
    for (const socket of sockets) socket.destroy();
  }
  return { what: 'connections', rows };
}

async function opened(address: string): Promise<Socket> {
  const [host, port] = address.split(':');
  const socket = connect(Number(port), host);
  await once(socket, 'connect');
  return socket;
}

async function sendMicros({ cluster, process }: BenchBroker): Promise<number> {
  const load = { topic: topic.topicName, bodyBytes: 128, inFlight: 64, warmUpMs: 1_000, measureMs: 2_000 };
  const namesrvAddrs = cluster.addresses('namesrv');
  const measured = await measureSendsInSubprocess({
    ...load,
    header: 'JSON',
    namesrvAddrs,
    pids: { broker: process.pid! },
  });
  return (measured.cpuSeconds.broker! * 1e6) / measured.outcomes.SEND_OK!;
}
