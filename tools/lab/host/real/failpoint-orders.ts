// <folder>/<point>/          exists if the server has this point
// <folder>/<point>/<order>   hold, delay or fail: in force while the file exists; it contains the delay in ms
// <folder>/<point>.active    exists while any order does, so that an inactive point costs one system call
// <folder>/<point>.reached   created by the server when it obeys an order
//
// Orders are files so that they outlast a restart of the server, and the command that gave them.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Unsupported } from '../../../base/errors.ts';
import type { Failpoint } from '../../faults/failpoint.ts';
import { failpointDelayMs, type FailpointOrder, failpointOrders } from '../../faults/internals.ts';

/**
 * A real server process. Its environment variables name the folders in which the lab writes fault files and failpoint
 * orders.
 */
export interface RealServer {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
}

/** The environment variable that gives a server the path of its folder of failpoint orders. */
export const failpointFolderEnvVariable = 'SWITCHLAB_FAILPOINTS';

export const failpointOrderFile = (folder: string, point: string, order: FailpointOrder): string =>
  path.join(folder, point, order);
export const failpointActiveFile = (folder: string, point: string): string => path.join(folder, `${point}.active`);
export const failpointReachedFile = (folder: string, point: string): string => path.join(folder, `${point}.reached`);

export function createFailpointFolders(folder: string, points: readonly Failpoint[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { name } of points) mkdirSync(path.join(folder, name), { recursive: true });
}

/**
 * Activates an order at a failpoint, unless it is active already. Throws `Unsupported` if the server lacks the
 * failpoint.
 */
export function giveOrder(server: RealServer, point: Failpoint, order: FailpointOrder): void {
  const folder = server.env[failpointFolderEnvVariable];
  if (folder === undefined)
    throw new Unsupported(
      `${server.name} runs without failpoints: use \`cluster up --failpoints\`, or \`failpoints: true\` in the API.`,
    );
  if (!existsSync(path.join(folder, point.name)))
    throw new Unsupported(`${server.name} has no failpoint "${point.text}".`);
  const file = failpointOrderFile(folder, point.name, order);
  if (existsSync(file)) return;
  rmSync(failpointReachedFile(folder, point.name), { force: true });
  writeFileSync(file, String(failpointDelayMs));
  writeFileSync(failpointActiveFile(folder, point.name), '');
}

export function withdrawOrder({ env }: RealServer, point: string, order: FailpointOrder): void {
  const folder = env[failpointFolderEnvVariable];
  if (folder === undefined) return;
  const hasOthers = failpointOrders.some(
    (other) => other !== order && existsSync(failpointOrderFile(folder, point, other)),
  );
  if (!hasOthers) rmSync(failpointActiveFile(folder, point), { force: true });
  rmSync(failpointOrderFile(folder, point, order), { force: true });
}
