import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { seededRandom } from '../../base/random.ts';
import { RawConnection } from './raw-connection.fixture.ts';
import { fuzzingAccount, recordedRequests, RequestFuzzer } from './requests.fixture.ts';
import type { FuzzedRole } from './server.fixture.ts';

export interface FuzzResult {
  readonly errors: readonly string[];
  readonly exitCode: number | null;
  readonly slowestProbeMs: number;
  readonly memoryMiB: { readonly half: number; readonly end: number };
}

const program = fileURLToPath(new URL('server.fixture.ts', import.meta.url));
const batch = 25;
const connections = 8;
const pauseMs = 50;

/**
 * Sends `count` fuzzed requests to each server, all running in one child process. Half of the connections use TLS, and
 * half of the requests are signed. A connection must respond or close after each batch, unless its framing was
 * corrupted. A separate well-behaved connection must always get responses.
 */
export async function sendFuzzedRequests(
  roles: readonly FuzzedRole[],
  count: number,
  seed: number,
): Promise<FuzzResult> {
  const folder = mkdtempSync(join(tmpdir(), 'damaged-'));
  const child = fork(program, [folder, ...roles], { stdio: ['ignore', 'inherit', 'pipe', 'ipc'] });
  let logged = '';
  child.stderr!.on('data', (text) => (logged += String(text)));
  const exited = once(child, 'exit');
  const told = async <T>(): Promise<T> => {
    const [message] = (await Promise.race([once(child, 'message'), exited])) as [T];
    return message;
  };
  const memory = () => {
    child.send('memory');
    return told<number>();
  };
  try {
    const addresses = Object.values(await told<Record<string, string>>());
    const observers = addresses.map(observe);
    const requests = recordedRequests();
    const sendHalf = async (from: number) => {
      for (const address of addresses) await sendBatches(address, requests, seed + from, count / 2);
    };
    await sendHalf(0);
    const half = await memory();
    await sendHalf(connections);
    const memoryMiB = { half, end: await memory() };
    const slowest = await Promise.all(observers.map((observer) => observer.stop()));
    child.kill('SIGTERM');
    const [exitCode] = (await exited) as [number | null];
    const errors = logged.split('\n').filter((line) => line !== '');
    return { errors, exitCode, slowestProbeMs: Math.max(...slowest), memoryMiB };
  } catch (thrown) {
    throw new Error(`${roles.join()}, seed ${seed}: ${String(thrown)}\n${logged.slice(-2000)}`, { cause: thrown });
  } finally {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  }
}

type Requests = ReturnType<typeof recordedRequests>;

async function sendBatches(address: string, requests: Requests, seed: number, count: number): Promise<void> {
  const batches = Math.ceil(count / connections / batch);
  const lines = Array.from({ length: connections }, async (_, at) => {
    const damager = new RequestFuzzer(seededRandom(seed + at), requests);
    for (let i = 0; i < batches; i++) await sendBatch(address, damager, at % 2 === 0, (i + at) % 4 === 3);
  });
  await Promise.all(lines);
}

async function sendBatch(address: string, damager: RequestFuzzer, byTls: boolean, isBroken: boolean): Promise<void> {
  const line = await RawConnection.open(address, byTls);
  for (let n = 0; n < batch; n++) {
    const frame = damager.oddRequest(n, n % 2 === 0 ? fuzzingAccount : null);
    line.write(isBroken && n === batch - 1 ? damager.brokenBytes(frame) : frame);
  }
  // Do not probe after corrupted framing: the server may be waiting for the rest of a frame.
  if (!isBroken) await line.probe();
  line.end();
}

/** Probes the server repeatedly over a separate connection. `stop` returns the slowest response time in ms. */
function observe(address: string): { stop(): Promise<number> } {
  let slowestMs = 0;
  const over = new AbortController();
  const asking = (async () => {
    const line = await RawConnection.open(address, false);
    while (!over.signal.aborted) {
      const from = performance.now();
      if (!(await line.probe())) throw new Error('a connection that did nothing wrong was closed');
      slowestMs = Math.max(slowestMs, performance.now() - from);
      await pause(pauseMs);
    }
    line.end();
  })();
  return {
    async stop() {
      over.abort();
      await asking;
      return Math.round(slowestMs);
    },
  };
}
