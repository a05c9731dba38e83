// Named points at which the lab can pause, delay or fail this process. The lab controls them through files: see
// tools/lab/host/real/failpoint-orders.ts.
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readNumberFile, sleepSync } from './lab-faults.ts';

const pollMs = 10;
const orders = ['hold', 'delay', 'fail'];

let ordersFolder: string | null = null;
const deferredSinceMs = new Map<string, number>();

export function enableFailpoints(folder: string | null): void {
  ordersFolder = folder;
}

/** Does nothing unless failpoints are enabled. A hold or delay blocks the whole process. */
export function failpoint(name: string): void {
  if (ordersFolder === null) return;
  for (const ms of waits(path.join(ordersFolder, name))) sleepSync(ms);
}

/** Like `failpoint`, but a hold or delay blocks only the caller. Waits in real time, not on the injected clock. */
export async function failpointAsync(name: string): Promise<void> {
  if (ordersFolder === null) return;
  for (const ms of waits(path.join(ordersFolder, name))) await delay(ms);
}

/** A non-blocking form of `failpoint`, for work that the caller retries. Returns true while the work has to wait. */
export function failpointDefersWork(name: string): boolean {
  if (ordersFolder === null) return false;
  const [delayMs = 0, holdMs] = waits(path.join(ordersFolder, name));
  const sinceMs = deferredSinceMs.get(name) ?? performance.now();
  const defers = holdMs !== undefined || performance.now() - sinceMs < delayMs;
  if (defers) deferredSinceMs.set(name, sinceMs);
  else deferredSinceMs.delete(name);
  return defers;
}

/**
 * Whether the lab has ordered a hold, delay or failure at this failpoint. Otherwise synchronous code checks this first,
 * to avoid the `await` that `failpointAsync` needs.
 */
export function failpointIsActive(name: string): boolean {
  return ordersFolder !== null && orderAt(path.join(ordersFolder, name)) !== undefined;
}

function orderAt(point: string): string | undefined {
  // Some failpoints are on the path of every message, so one without orders must cost a single system call.
  return existsSync(`${point}.active`) ? orders.find((order) => existsSync(path.join(point, order))) : undefined;
}

/**
 * Carries out the lab's order at a failpoint. Throws if the order is `fail`; otherwise yields each duration for which
 * the caller must wait, in ms.
 */
function* waits(point: string): Generator<number> {
  const order = orderAt(point);
  if (order === undefined) return;
  writeFileSync(`${point}.reached`, '');
  if (order === 'fail') throw new Error(`failpoint ${path.basename(point)}`);
  yield readNumberFile(path.join(point, 'delay'));
  while (existsSync(path.join(point, 'hold'))) yield pollMs;
}
