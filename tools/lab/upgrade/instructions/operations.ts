import { t, translated } from '../../../base/text/language.ts';
import {
  command,
  type CommandPart,
  manualWorkPart,
  type InstructionPart,
  textPart,
  type SettingsEdit,
} from './instruction.ts';
import type { Role } from '../../settings/role.ts';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { waitForRoleExitCommand, stopByPortCommand } from './exit-wait.ts';

export interface ServerState {
  /** The server's start files point to the new release. */
  readonly isSwitched: boolean;
  /** True if the step applies to all replicas at once instead of one at a time. */
  readonly isWholeGroup: boolean;
}

export type ConfigLocation = Pick<SettingsEdit, 'file' | 'within' | 'pathOnHost'>;

/** A folder of a container, as seen from its host. */
export interface HostPath {
  /** The path on the host, or null if it cannot be derived from the user's files. */
  readonly path: string | null;
  /** If set, `path` is relative to the folder that contains this file. */
  readonly beside?: string;
  /** For messages: the path and its base folder, or whatever is known about it. */
  readonly description: string;
}

/**
 * The instructions with which an operator starts, stops and configures one server. Each deployment platform implements
 * this interface.
 */
export interface PlatformOperations {
  /** The host on which the operator manages this server. Null if all servers are managed from one place. */
  readonly host: string | null;
  stop(state: ServerState): InstructionPart[];
  start(state: ServerState): InstructionPart[];
  /** Returns the instructions that make the server use the given release at its next start. */
  switchTo(release: 'old' | 'new', state: ServerState): InstructionPart[];
  /**
   * Returns the command that runs mqadmin with these arguments.
   * @param isUpgraded true if the plan upgrades this server, so that the preparation has installed the new release on
   * its host
   */
  mqadmin(args: readonly string[], isUpgraded: boolean): CommandPart;
  conf(isSwitched: boolean): ConfigLocation;
  /** Copies the account files from the old release to the new one. Absent if their folders are unknown. */
  readonly copyAccounts?: readonly InstructionPart[];
  /** Runs after each configuration edit, on platforms where the server reads a copy of the file. */
  readonly publishConf?: readonly InstructionPart[];
  /** The instructions that apply a configuration edit when no restart follows it. */
  readonly applyConf?: readonly InstructionPart[];
  /** Whether other servers read the same configuration. */
  readonly sharesConf?: boolean;
  /** Whether the platform restarts the server as soon as `stop` has stopped it. */
  restartsAtOnce?(state: ServerState): boolean;
  /** Replaces each command that would have to guess at something that the user's files do not show. */
  readonly withholdGuesses?: (parts: readonly InstructionPart[]) => InstructionPart[];
  /**
   * Maps a folder in the server's container to its path on the host. Absent if the server runs directly on the host.
   */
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
export function operationsWithoutStartFile(server: HostServer): PlatformOperations {
  const { host, file } = server;
  return {
    host,
    stop: () => shutdownInstruction(server, 'bin/mqshutdown'),
    start: () => [
      manualWorkPart('start', t`Use your usual start command, with all its options, as the usual user.`, file),
    ],
    switchTo: (release) => [
      manualWorkPart(
        `use ${release} release`,
        t`Point your start command, and ROCKETMQ_HOME if it is set, to the folder of the ${translated(release)} release.`,
      ),
    ],
    mqadmin: (args) => command(host, ['sh', 'bin/mqadmin', ...args]),
    conf: () => ({ file, within: null, pathOnHost: null }),
  };
}

/**
 * Returns the instructions that stop one server and wait for its exit. `mqshutdown` stops every server of a role on the
 * host, so it is used only if there is just one. For a broker with a Proxy, `mqshutdown` reports failure although it
 * stops the broker, so the wait ignores its exit code.
 */
export function shutdownInstruction(
  { host, role, address, neighbours }: HostServer,
  mqshutdown: string,
): InstructionPart[] {
  if (neighbours.length === 0)
    return [
      textPart(
        t`mqshutdown stops every ${role === 'namesrv' ? 'NameServer' : role} on this host. If the host runs more than one, use kill <PID> instead (without -9), and wait for the exit.`,
      ),
      command(host, ['sh', mqshutdown, role], { followedBy: [waitForRoleExitCommand(role)] }),
    ];
  return [
    textPart(
      t`mqshutdown would stop ${neighbours.join(', ')}, too. Run this as the server's user; it signals only the process on its port:`,
    ),
    command(host, stopByPortCommand(parseAddress(address).port)),
  ];
}
