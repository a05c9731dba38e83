import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { Unsupported } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { withObservedFields } from '../group/observed-fields.ts';
import { createSingleQueue, sendToSingleQueue } from './copied-queue.ts';

/**
 * The number of connections to open. It is large enough that one leaked thread per connection cannot be mistaken for
 * the growth of thread pools.
 */
const connections = 100;

export async function assertNoHaThreadLeak(trial: Trial, master: PlannedServer): Promise<void> {
  trial.cluster.host.requireReal('a count of threads');
  const tasks = `/proc/${trial.cluster.process(master.name).pid}/task`;
  if (!existsSync(tasks)) throw new Unsupported('Threads are counted in /proc, which this system does not have.');
  const before = readdirSync(tasks).length;
  const { host, port } = parseAddress(master.ports[1]!.listens);
  for (let i = 0; i < connections; i++) {
    // The master closes its end once it has accepted the connection and seen the end of the stream.
    const socket = connect(port, host).end().resume();
    try {
      await once(socket, 'close', { signal: AbortSignal.timeout(trial.within('switch').deadlineMs) });
    } finally {
      socket.destroy();
    }
  }
  const ended = until(
    `${master.name} keeps no thread for a closed connection`,
    () => readdirSync(tasks).length - before,
    (added) => added < connections / 2,
    { ...trial.within('quiet'), id: 'ha-threads-end' },
    (added) => `it had ${added} more threads after ${connections} connections`,
  );
  await withObservedFields(ended, () => observeThreads(tasks));
}

/** Finds the names of which there are enough threads to be the leak. Linux cuts a name to 15 characters. */
async function observeThreads(tasks: string): Promise<FailureFields> {
  // A thread can end before its name is read.
  const nameOf = (task: string): Promise<string> => readFile(`${tasks}/${task}/comm`, 'utf8').catch(() => '');
  const names = await Promise.all(readdirSync(tasks).map(nameOf));
  const byName = Map.groupBy(names, (name) => name.trim());
  const leaked = [...byName].filter(([, threads]) => threads.length >= connections / 2).map(([name]) => name);
  return { threads: leaked.sort().join(', ') };
}

/** A master that misses the last acknowledgement of a slave checks again after this time. */
const recheckMs = 1_000;
const sendsInRow = 3;

/**
 * Asserts that sequential sends are not delayed by the master's one-second recheck. One quick series of sends is
 * enough, so machine load can only delay the result.
 */
export async function assertSingleSendsQuick(trial: Trial, master: PlannedServer): Promise<void> {
  await createSingleQueue(trial, [master]);
  const slowestOfSeries = async () => {
    let slowestMs = 0;
    for (let i = 0; i < sendsInRow; i++) {
      const startMs = performance.now();
      await sendToSingleQueue(trial, master);
      slowestMs = Math.max(slowestMs, Math.round(performance.now() - startMs));
    }
    return slowestMs;
  };
  await until(
    `${sendsInRow} consecutive sends take less than a second each`,
    slowestOfSeries,
    (slowestMs) => slowestMs < recheckMs,
    { ...trial.within('switch'), id: 'single-sends-quick' },
    (slowestMs) => ({ seen: `one took ${slowestMs} ms`, fields: { ms: String(slowestMs) } }),
  );
}
