import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Role } from '../../../../lab/settings/role.ts';
import { defaultStoreSettings, pairsIn } from './image.fixture.ts';
import type { UsersFiles } from './stand-in.fixture.ts';
import { defaultPorts, type StandInProgram } from './user-process.fixture.ts';

/** A server started directly on a host, without a container. */
export interface HostStart {
  readonly host: string;
  readonly role: Role;
  readonly version: string;
  /** The path of its configuration file as given to the rehearsal; null if there is none. */
  readonly conf: string | null;
}

export function programOnHost({ host, role, version, conf }: HostStart, files: UsersFiles): StandInProgram {
  const pairs = pairsOf(conf, files);
  return {
    role,
    version,
    conf: conf === null ? null : path.join(files.folder, conf),
    pairs: { ...defaultStoreSettings[role], ...pairs },
    listens: files.addresses.toLocal(`${host}:${portIn(role, pairs)}`),
    place: (there) => path.join(files.scratch, 'machines', host, there),
    isReached: (announced = host) => announced === host,
  };
}

export async function publishPorts({ host, role, conf }: HostStart, files: UsersFiles): Promise<void> {
  const port = portIn(role, pairsOf(conf, files));
  await files.addresses.publish(host, role === 'broker' ? [port - 2, port, port + 1] : [port], files.ports);
}

const portIn = (role: Role, { listenPort }: Readonly<Record<string, string>>) =>
  Number(listenPort ?? defaultPorts[role]);

function pairsOf(conf: string | null, { folder }: UsersFiles): Record<string, string> {
  return conf === null ? {} : pairsIn(readFileSync(path.join(folder, conf), 'utf8'));
}
