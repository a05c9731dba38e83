import { t } from '../../../base/text/language.ts';
import type { OpenPoint } from '../guarantees/acceptance.ts';
import type { ConfPlace, PlatformOperations, ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import type {
  CommandPart,
  FileEdit,
  Instruction,
  InstructionPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { isOn } from '../../../base/input/settings-file.ts';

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

/** An input of a command that neither the user's files nor an option provide. */
export interface UnreadInput {
  /** The open decision: what is unknown, and the option or file that answers it. */
  readonly question: string;
  /**
   * Its name for `--accept`, if the answer may require a change of the deployment. The steps keep their placeholders.
   */
  readonly name?: OpenPoint['name'];
  /** What an instruction shows in its place; absent if the whole instruction is left to the operator. */
  readonly placeholder?: string;
  /** The value that the rehearsal uses instead; absent if platforms write the placeholder themselves. */
  readonly guess?: string;
  /** How a command finds a part of `placeholder` when it runs, so that the operator need not fill it in. */
  readonly lookup?: NonNullable<CommandPart['lookups']>[number];
}

/** A command with placeholders instead of guessed values. */
export interface Outline {
  readonly outline: CommandPart;
  /** The operator has to fill one of them in. */
  readonly isOpen: boolean;
}

/** A command that lists a server's container or pod for as long as it has not exited. */
export interface RemainsQuery {
  readonly listing: CommandPart;
  /** The line that stands for this server. Default: any. */
  readonly line?: string;
}

/** Describes how one of the user's servers is operated: with a script, systemd, Docker or Kubernetes. */
export interface Platform extends PlatformOperations {
  /** @param isUpgraded whether the plan upgrades this server */
  tasks(isUpgraded: boolean): PlatformTask[];
  /** Questions that the files do not answer and the user must. */
  readonly questions: readonly OpenPoint[];
  /** The inputs of commands that were not read. Commands on other servers may need them too. */
  readonly unread?: readonly UnreadInput[];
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
  /** The names of the other servers of its role on its host. Absent unless it runs directly on the host. */
  readonly neighbours?: readonly string[];
  /** For a container: how to find out whether it is still there after its stop. Undefined if no command can. */
  readonly remains?: (state: ServerState) => RemainsQuery | undefined;
  /**
   * Runs a script in the store of a stopped container. Undefined if the files do not show a way to reach its volume.
   */
  readonly inStoppedStore?: (store: string, script: string) => CommandPart | undefined;
  /** The folder of the old release on the host; null if the files do not show it. */
  readonly oldHome?: string | null;
  /** Replaces the guessed values of a command. */
  readonly outlineOf?: (part: CommandPart) => Outline;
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
  /** The server is new: it does not run until the plan starts it. */
  readonly joins: boolean;
  /** The plan switches the servers of this role to the new release. */
  readonly isUpgraded: boolean;
  /** The placeholders, such as `store`, that the plan uses in commands. */
  readonly commandValues: ReadonlySet<string>;
  /** The plan upgrades the servers of this role one at a time. */
  readonly isOneByOne: boolean;
  /** The plan changes the settings of this role's servers while restarting them one at a time. */
  readonly isConfiguredOneByOne: boolean;
  /** The plan stops several servers of this role at once. */
  readonly isStoppedTogether: boolean;
  readonly servers: readonly DeployedServer[];
}

export function hasAccessControl({ file }: DeployedServer): boolean {
  return file.facts.pairs.some(
    ({ key, value }) => /^(aclEnable|authenticationEnabled)$/.test(key) && isOn(value.trim()),
  );
}

export function confPlaceOf({ file, container }: DeployedServer, pathOnHost: string | null = null): ConfPlace {
  const { within = null, start } = file.facts;
  const { docker, pods } = container?.workload ?? {};
  const isText =
    docker === undefined ? within !== pods?.owner && start?.reads !== 'nothing' : docker.reads.from === 'file';
  return { file: file.path, within: within === null || isText ? within : t`its command`, pathOnHost };
}

/** Returns the platform of a member; null if none of the user's files describes it. */
export function platformIn({ operations }: SiteMember): Platform | null {
  return operations !== undefined && 'tasks' in operations ? (operations as Platform) : null;
}

export interface TaskSection {
  readonly title: string;
  readonly hand: readonly Instruction[];
}
