import { command, type Command, manual, type Part, prose, type SettingsEdit } from './instruction.ts';
import type { Role } from '../settings/role.ts';
import { parseAddress } from '../../../reference-impl/base/address.ts';

/** How far an upgrade has come for one server. */
export interface ServerState {
  /** The files that start it name the new release. */
  readonly isSwitched: boolean;
  /** The step is for all replicas together, not for one after another. */
  readonly isWholeGroup: boolean;
}

export type ConfPlace = Pick<SettingsEdit, 'file' | 'within' | 'pathOnHost'>;

/** A folder of a container, as seen from its host. */
export interface HostPath {
  /** Null: the user's files do not show it. */
  readonly path: string | null;
  /** The file to whose folder `path` is relative. */
  readonly beside?: string;
  /** For messages: the path with its place, or else what is known of it. */
  readonly description: string;
}

/** How an operator handles one server. Each platform implements it. */
export interface Operations {
  /** Null: there is one place for all servers. */
  readonly host: string | null;
  stop(state: ServerState): Part[];
  start(state: ServerState): Part[];
  /** Makes the next start use that release. */
  switchTo(release: 'old' | 'new', state: ServerState): Part[];
  /** @param isUpgraded the plan upgrades this server, so its host has the new release from the preparation on */
  mqadmin(args: readonly string[], isUpgraded: boolean): Command;
  conf(isSwitched: boolean): ConfPlace;
  /** Follows each edit of the configuration, where the server reads a copy of that file. */
  readonly publishConf?: readonly Part[];
  /** Delivers edits of the configuration when no restart follows them. */
  readonly applyConf?: readonly Part[];
  /** Whether the platform starts the server again as soon as `stop` has ended it. */
  restartsAtOnce?(state: ServerState): boolean;
  /** Absent: the server runs on the host itself, and its paths are those of the host. */
  hostPath?(folder: string): HostPath;
}

export interface HostServer {
  readonly host: string;
  readonly role: Role;
  readonly address: string;
  /** Its configuration, as it was given. */
  readonly file: string;
  /** Names of other servers of its role on its host. */
  readonly neighbours: readonly string[];
}

/** A server of which only the configuration is known. Its start command is asked for, since a guess would drop options. */
export function withoutStartFile(server: HostServer): Operations {
  const { host, file } = server;
  return {
    host,
    stop: () => shutdown(server, 'bin/mqshutdown'),
    start: () => [manual('start', 'Use your usual start command, with all its options, as the usual user.', file)],
    switchTo: (release) => [
      manual(
        `use ${release} release`,
        `Point your start command, and ROCKETMQ_HOME if it is set, to the folder of the ${release} release.`,
      ),
    ],
    mqadmin: (args) => command(host, ['sh', 'bin/mqadmin', ...args]),
    conf: () => ({ file, within: null, pathOnHost: null }),
  };
}

/** Stops one server. `mqshutdown` stops all of a role on its host, so it is used only where there is one. */
export function shutdown({ host, role, address, file, neighbours }: HostServer, mqshutdown: string): Part[] {
  if (neighbours.length === 0)
    return [
      prose(
        `mqshutdown stops every ${role === 'namesrv' ? 'NameServer' : role} on this host. If the host runs more than one, use kill <PID> instead (without -9).`,
      ),
      command(host, ['sh', mqshutdown, role]),
    ];
  return [
    command(host, ['ss', '-ltnp', `sport = :${parseAddress(address).port}`], { readOnly: true }),
    manual(
      'stop',
      `Run kill (without -9) on the PID that this command shows. Do not use mqshutdown: it would stop ${neighbours.join(', ')}, too.`,
      file,
    ),
  ];
}
