import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import type { DeployedServer } from '../site/server.ts';
import { homeOf } from './launch.ts';

/** Returns the folder that `--new-home` names. Throws `SetupError` if the runbook could not use it. */
export function parseNewHome(folder: string | undefined, servers: readonly DeployedServer[]): string | undefined {
  if (folder === undefined) return undefined;
  if (!/^(\/[\w.+-]+)+\/?$/.test(folder))
    throw new SetupError(`--new-home ${folder}: give an absolute path without blanks, such as /opt/rocketmq-5.5.1.`);
  const homes = servers.flatMap((server) => (server.joins ? [] : (homeOf(server) ?? [])));
  if (homes.length === 0)
    throw new SetupError('--new-home: no start script or systemd unit names the present folder. Pass those files too.');
  const home = path.posix.join(folder, '.').replace(/\/$/, '');
  if (servers.some((server) => !server.joins && server.runs !== 'to' && homeOf(server) === home))
    throw new SetupError(`--new-home ${folder}: that is the old release's folder, which a rollback needs.`);
  return home;
}
