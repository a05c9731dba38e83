// <folder>/<point>/          exists if the server has this point
// <folder>/<point>/<order>   hold, delay or fail: in force while the file exists; it contains the delay in ms
// <folder>/<point>.active    exists while any order does, so that an inactive point costs a JVM one system call
// <folder>/<point>.reached   created by the server when it obeys an order
//
// Orders are files so that they outlast a restart of the server, and the command that gave them.
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ConditionFailure, Inconclusive, Unsupported } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Failpoint } from './failpoint.ts';
import type { FaultyServer } from './faulty-server.ts';

const failpointOrders = ['hold', 'delay', 'fail'] as const;
export type FailpointOrder = (typeof failpointOrders)[number];

/** The environment variable that tells a server its folder of failpoint orders. */
export const failpointsVariable = 'SWITCHLAB_FAILPOINTS';
export const failpointDelayMs = 300;
/** RocketMQ's slowest periodic task with a failpoint runs every two minutes. */
const reachMs = 150_000;

export const orderFile = (folder: string, point: string, order: FailpointOrder): string =>
  path.join(folder, point, order);
export const activeFile = (folder: string, point: string): string => path.join(folder, `${point}.active`);
export const reachedFile = (folder: string, point: string): string => path.join(folder, `${point}.reached`);

export function declarePoints(folder: string, points: readonly Failpoint[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { name } of points) mkdirSync(path.join(folder, name), { recursive: true });
}

/**
 * Activates an order at a failpoint, unless it is active already. Throws `Unsupported` if the server lacks the
 * failpoint.
 */
export function giveOrder(server: FaultyServer, point: Failpoint, order: FailpointOrder): void {
  const folder = server.env[failpointsVariable];
  if (folder === undefined)
    throw new Unsupported(
      `${server.name} runs without failpoints: use \`cluster up --failpoints\`, or \`failpoints: true\` in the API.`,
    );
  if (!existsSync(path.join(folder, point.name)))
    throw new Unsupported(`${server.name} has no failpoint "${point.text}".`);
  const file = orderFile(folder, point.name, order);
  if (existsSync(file)) return;
  rmSync(reachedFile(folder, point.name), { force: true });
  writeFileSync(file, String(failpointDelayMs));
  writeFileSync(activeFile(folder, point.name), '');
}

/** Throws `Inconclusive`, and withdraws the order, if the server does not reach the point. */
export async function awaitReached(server: FaultyServer, point: Failpoint, order: FailpointOrder): Promise<void> {
  const file = reachedFile(server.env[failpointsVariable]!, point.name);
  try {
    await until('the failpoint is reached', () => existsSync(file), Boolean, { deadlineMs: reachMs, pollMs: 10 });
  } catch (thrown) {
    withdrawOrder(server, point.name, order);
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    throw new Inconclusive(`${server.name} did not reach the failpoint "${point.text}" within ${reachMs / 1000} s.`);
  }
}

export function withdrawOrder({ env }: FaultyServer, point: string, order: FailpointOrder): void {
  const folder = env[failpointsVariable];
  if (folder === undefined) return;
  const hasOthers = failpointOrders.some((other) => other !== order && existsSync(orderFile(folder, point, other)));
  if (!hasOthers) rmSync(activeFile(folder, point), { force: true });
  rmSync(orderFile(folder, point, order), { force: true });
}

export function withdrawAllOrders(server: FaultyServer): void {
  const folder = server.env[failpointsVariable];
  if (folder === undefined) return;
  for (const point of readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory()))
    for (const order of failpointOrders) withdrawOrder(server, point.name, order);
}
