import { t } from '../../../base/text/language.ts';
import type { AcceptableRisk } from '../guarantees/acceptance.ts';
import type { ConfigLocation, PlatformOperations, ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import type {
  CommandPart,
  FileEdit,
  Instruction,
  InstructionPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';

/** The titles of the tasks outside the numbered steps, in the order in which they are done. */
export const taskTitles = () =>
  ({
    verify: t`Check that these files are the ones in use`,
    install: t`Install the new release`,
    'carry over': t`Carry over your files from the old release`,
    'start script': t`Carry over your changes to the start scripts`,
    add: t`Set up the new servers`,
    'keep claims': t`Keep the volume claims`,
    'stop limit': t`Give the servers time to shut down`,
    protect: t`Keep each command from stopping other servers`,
    'before rollback': t`Before the first rollback`,
    cleanup: t`When you no longer need the rollback`,
  }) as const;

export interface PlatformTask {
  readonly kind: keyof ReturnType<typeof taskTitles>;
  readonly parts: readonly InstructionPart[];
}

/** A value that a runbook command needs, but that neither the user's files nor a command-line option provide. */
export interface UnknownCommandInput {
  /** The question that the runbook lists as an open decision: what is unknown, and which option or file provides it. */
  readonly question: string;
  /**
   * The name under which `--accept` can accept the open question. It is set if answering may require a change to the
   * deployment. The steps keep their placeholders even if it is accepted.
   */
  readonly name?: AcceptableRisk['name'];
  /**
   * The placeholder that an instruction shows instead of the unknown value; absent if the whole instruction is left to
   * the operator.
   */
  readonly placeholder?: string;
  /**
   * The value that the rehearsal uses instead of the unknown one; absent if the platforms write the placeholder into
   * their commands themselves.
   */
  readonly guess?: string;
  /**
   * A query with which a command looks up a part of `placeholder` when it runs, so that the operator need not fill it
   * in.
   */
  readonly lookup?: NonNullable<CommandPart['lookups']>[number];
}

/** A command with placeholders instead of guessed values. */
export interface CommandWithPlaceholders {
  readonly outline: CommandPart;
  /** True if the operator has to fill in at least one of the placeholders. */
  readonly isOpen: boolean;
}

/** A command that lists a server's container or pod for as long as it has not exited. */
export interface StillRunningQuery {
  readonly listing: CommandPart;
  /** The line of the listing's output that shows that this server still exists. If omitted, any line does. */
  readonly line?: string;
}

/** Describes how one of the user's servers is operated: with a script, systemd, Docker or Kubernetes. */
export interface Platform extends PlatformOperations {
  /**
   * Returns the tasks for this server that lie outside the numbered steps, such as installing the new release.
   * @param isUpgraded whether the plan upgrades this server
   */
  tasks(isUpgraded: boolean): PlatformTask[];
  /** The questions that the user must answer, because the files do not. */
  readonly questions: readonly AcceptableRisk[];
  /**
   * The values that this server's commands need, but that the user's files do not provide. Commands on other servers
   * may need them too.
   */
  readonly unread?: readonly UnknownCommandInput[];
  /** Warnings about data that the switch to the new release would leave behind. */
  readonly dangers?: readonly string[];
  /** The servers whose switch to the new release also takes effect at this server's next start. */
  readonly switchedWith?: readonly DeployedServer[];
  /** The edits that switch the server to the new release; null if some cannot be expressed as line edits. */
  readonly releaseEdits?: readonly FileEdit[] | null;
  /**
   * The edits made during preparation that remain in the server's files; null if some cannot be expressed as line
   * edits.
   */
  readonly lastingEdits?: readonly FileEdit[] | null;
  /**
   * The names of the other servers with the same role on this server's host. Absent unless the server runs directly on
   * the host.
   */
  readonly neighbours?: readonly string[];
  /**
   * For a server in a container, returns the query that shows whether the container still exists after it was stopped.
   * Returns undefined if no command can show that.
   */
  readonly remains?: (state: ServerState) => StillRunningQuery | undefined;
  /**
   * Returns a command that runs a script in the store folder of a stopped container. Returns undefined if the files do
   * not show a way to reach the store's volume.
   */
  readonly inStoppedStore?: (store: string, script: string) => CommandPart | undefined;
  /** The folder of the old release on the host; null if the files do not show it. */
  readonly oldHome?: string | null;
  /** Replaces the guessed values in a command with placeholders. */
  readonly outlineOf?: (part: CommandPart) => CommandWithPlaceholders;
  /** Whether the steps stop the server by scaling its workload down. */
  readonly scalesDown?: boolean;
  /** Whether the server's working folder, and so the meaning of its relative paths, is the same on both releases. */
  readonly keepsWorkingFolder: boolean;
  /** The time after which the platform kills a server that is shutting down, and the setting that controls it. */
  readonly stopLimit?: { readonly seconds: number; readonly setting: string };
  /** The home folder of the server's process, if the files name it. */
  readonly userHome?: string | null;
}

export interface PlatformContext {
  readonly from: Target;
  readonly to: Target;
  readonly newHome?: string | undefined;
  /** True if the server is new, and does not run until the plan starts it. */
  readonly joins: boolean;
  /** True if the plan switches the servers of this role to the new release. */
  readonly isUpgraded: boolean;
  /** The placeholders, such as `store`, that the plan uses in commands. */
  readonly commandValues: ReadonlySet<string>;
  /** True if the plan upgrades the servers of this role one at a time. */
  readonly isOneByOne: boolean;
  /** True if the plan changes the settings of this role's servers while restarting them one at a time. */
  readonly isConfiguredOneByOne: boolean;
  /** True if the plan stops several servers of this role at once. */
  readonly isStoppedTogether: boolean;
  readonly servers: readonly DeployedServer[];
}

export function hasAccessControl({ file }: DeployedServer): boolean {
  return file.facts.pairs.some(
    ({ key, value }) => /^(aclEnable|authenticationEnabled)$/.test(key) && isSettingTrue(value.trim()),
  );
}

export function confPlaceOf({ file, container }: DeployedServer, pathOnHost: string | null = null): ConfigLocation {
  const { within = null, start } = file.facts;
  const { docker, pods } = container?.workload ?? {};
  const isText =
    docker === undefined ? within !== pods?.owner && start?.reads !== 'nothing' : docker.reads.from === 'file';
  return { file: file.path, within: within === null || isText ? within : t`its command`, pathOnHost };
}

/** Returns the platform of a member; null if none of the user's files describes it. */
export function platformOfMember({ operations }: SiteMember): Platform | null {
  return operations !== undefined && 'tasks' in operations ? (operations as Platform) : null;
}

export interface TaskSection {
  readonly title: string;
  readonly hand: readonly Instruction[];
}
