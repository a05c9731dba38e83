import { t, translated } from '../../../base/text/language.ts';
import {
  command,
  type CommandPart,
  manualWork,
  type InstructionPart,
  textPart,
  type SettingsEdit,
} from './instruction.ts';
import type { Role } from '../../settings/role.ts';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { roleExitWait, stopByPort } from './exit-wait.ts';

export interface ServerState {
  /** The server's start files point to the new release. */
  readonly isSwitched: boolean;
  /** The step applies to all replicas at once instead of one at a time. */
  readonly isWholeGroup: boolean;
}

export type ConfPlace = Pick<SettingsEdit, 'file' | 'within' | 'pathOnHost'>;

/** A folder of a container, as seen from its host. */
export interface HostPath {
  /** Null if it cannot be derived from the user's files. */
  readonly path: string | null;
  /** `path` is relative to the folder of this file. */
  readonly beside?: string;
  /** For messages: the path and its base folder, or whatever is known about it. */
  readonly description: string;
}

/** How an operator handles one server. Each platform implements it. */
export interface PlatformOperations {
  /** Null if all servers are managed from one place. */
  readonly host: string | null;
  stop(state: ServerState): InstructionPart[];
  start(state: ServerState): InstructionPart[];
  /** Makes the next start use that release. */
  switchTo(release: 'old' | 'new', state: ServerState): InstructionPart[];
  /** @param isUpgraded the plan upgrades this server, so the preparation installs the new release on its host */
  mqadmin(args: readonly string[], isUpgraded: boolean): CommandPart;
  conf(isSwitched: boolean): ConfPlace;
  /** Copies the account files from the old release to the new one. Absent if their folders are unknown. */
  readonly copyAccounts?: readonly InstructionPart[];
  /** Runs after each configuration edit, on platforms where the server reads a copy of the file. */
  readonly publishConf?: readonly InstructionPart[];
  /** Applies configuration edits that no restart follows. */
  readonly applyConf?: readonly InstructionPart[];
  /** Whether other servers read the same configuration. */
  readonly sharesConf?: boolean;
  /** Whether the platform restarts the server as soon as `stop` has stopped it. */
  restartsAtOnce?(state: ServerState): boolean;
  /** Replaces the commands that depend on something that the user's files do not show. */
  readonly withholdGuesses?: (parts: readonly InstructionPart[]) => InstructionPart[];
  /** Absent if the server runs directly on the host and uses host paths. */
  readonly hostPath?: (folder: string) => HostPath;
  /** Runs a command in the server's running container. Absent if there is none, or no command is known to reach it. */
  readonly inContainer?: (argv: readonly string[]) => InstructionPart[];
}

export interface HostServer {
  readonly host: string;
  readonly role: Role;
  readonly address: string;
  /** The configuration file, as the user gave it. */
  readonly file: string;
  /** The names of other servers with the same role on the same host. */
  readonly neighbours: readonly string[];
}

/**
 * The operations for a server of which only the configuration is known. The operator is told to use the usual start
 * command, because a guess would drop options.
 */
export function withoutStartFile(server: HostServer): PlatformOperations {
  const { host, file } = server;
  return {
    host,
    stop: () => shutdownParts(server, 'bin/mqshutdown'),
    start: () => [manualWork('start', t`Use your usual start command, with all its options, as the usual user.`, file)],
    switchTo: (release) => [
      manualWork(
        `use ${release} release`,
        t`Point your start command, and ROCKETMQ_HOME if it is set, to the folder of the ${translated(release)} release.`,
      ),
    ],
    mqadmin: (args) => command(host, ['sh', 'bin/mqadmin', ...args]),
    conf: () => ({ file, within: null, pathOnHost: null }),
  };
}

/**
 * Stops one server, and waits for its exit. `mqshutdown` stops every server of a role on the host, so it is used only
 * if there is just one. It fails for a broker with a Proxy although it stops it, so the wait ignores its exit code.
 */
export function shutdownParts({ host, role, address, neighbours }: HostServer, mqshutdown: string): InstructionPart[] {
  if (neighbours.length === 0)
    return [
      textPart(
        t`mqshutdown stops every ${role === 'namesrv' ? 'NameServer' : role} on this host. If the host runs more than one, use kill <PID> instead (without -9), and wait for the exit.`,
      ),
      command(host, ['sh', mqshutdown, role], { followedBy: [roleExitWait(role)] }),
    ];
  return [
    textPart(
      t`mqshutdown would stop ${neighbours.join(', ')}, too. Run this as the server's user; it signals only the process on its port:`,
    ),
    command(host, stopByPort(parseAddress(address).port)),
  ];
}
