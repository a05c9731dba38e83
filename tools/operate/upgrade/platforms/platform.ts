import type { ConfPlace, Operations } from '../../../lab/upgrade/operations.ts';
import type { FileEdit, Instruction, Part } from '../../../lab/upgrade/instruction.ts';
import type { Server } from '../site/server.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { isOn } from '../../../base/input/settings-file.ts';

/** Work outside of the numbered steps, in the order in which it is done. */
export const taskTitles = {
  verify: 'Check that these files are the ones in use',
  install: 'Install the new release',
  'carry over': 'Carry over your files from the old release',
  add: 'Set up the new servers',
  'keep claims': 'Keep the volume claims',
  'stop limit': 'Give the servers time to shut down',
  protect: 'Keep each command from stopping other servers',
  'before rollback': 'Before the first rollback',
  cleanup: 'When you no longer need the rollback',
} as const;

export interface Task {
  readonly kind: keyof typeof taskTitles;
  readonly parts: readonly Part[];
}

/** How one server of the user's is run. */
export interface Platform extends Operations {
  /** @param isUpgraded the plan gives it the new release */
  tasks(isUpgraded: boolean): Task[];
  /** What the files do not show, and the user has to answer. */
  readonly questions: readonly string[];
  /** Data that the switch to the new release would leave behind. */
  readonly dangers?: readonly string[];
  /** The edits that give it the new release; null if some cannot be given line by line. */
  readonly releaseEdits?: readonly FileEdit[] | null;
  /** The edits of the preparation that stay in its files; null if some cannot be given line by line. */
  readonly lastingEdits?: readonly FileEdit[] | null;
  /** The steps stop it by scaling its workload down. */
  readonly scalesDown?: boolean;
  /** Its relative paths mean the same on both releases. */
  readonly keepsWorkingFolder: boolean;
  /** After so long, the platform kills a server that is shutting down. */
  readonly stopLimit?: { readonly seconds: number; readonly setting: string };
  /** Home folder of its process, where the files name it. */
  readonly userHome?: string | null;
}

export interface PlatformContext {
  readonly from: Target;
  readonly to: Target;
  /** Only the plan starts it. */
  readonly joins: boolean;
  /** The plan upgrades the servers of its role one after another. */
  readonly isOneByOne: boolean;
  /** The plan changes their settings while it restarts them one after another. */
  readonly isConfiguredOneByOne: boolean;
  /** The plan stops several of them together. */
  readonly isStoppedTogether: boolean;
  readonly servers: readonly Server[];
}

/** Whether its configuration turns access control on. */
export function hasAccessControl({ file }: Server): boolean {
  return file.facts.pairs.some(
    ({ key, value }) => /^(aclEnable|authenticationEnabled)$/.test(key) && isOn(value.trim()),
  );
}

export function confOf({ file, container }: Server, pathOnHost: string | null = null): ConfPlace {
  const { within = null, start } = file.facts;
  const { docker, pods } = container?.workload ?? {};
  const isText =
    docker === undefined ? within !== pods?.owner && start?.reads !== 'nothing' : docker.reads.from === 'file';
  return { file: file.path, within: within === null || isText ? within : 'its command', pathOnHost };
}

/** The platform of a member; null for one that no file of the user's describes. */
export function platformIn({ operations }: SiteMember): Platform | null {
  return operations !== undefined && 'tasks' in operations ? (operations as Platform) : null;
}

/** Work under one heading, outside of the numbered steps. */
export interface Chore {
  readonly title: string;
  readonly hand: readonly Instruction[];
}
