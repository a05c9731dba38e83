// An operator's instructions as structured data. Quoting and formatting are done by the runbook code of the operator's
// tools.

import { z } from 'zod';
import { t } from '../../../base/text/language.ts';

const argv = z.array(z.string()).min(1);

const commandPart = z.strictObject({
  kind: z.literal('command'),
  argv,
  /** The host to run the command on. Null if it runs on the operator's own machine, like `kubectl`. */
  host: z.string().nullable(),
  /** Working folder, as a path on the host. */
  folder: z.string().optional(),
  /**
   * Used if `folder` is unknown: the command runs in the folder that contains this file on the host. The file is named
   * by the path that was given to the rehearsal.
   */
  beside: z.string().optional(),
  env: z.record(z.string(), z.string()).optional(),
  /**
   * Environment variables that the command needs from the operator's shell. Their values may be secret, so they are not
   * recorded.
   */
  inherits: z.array(z.string()).optional(),
  /** The file that receives the command's standard output. */
  output: z.string().optional(),
  /** A final argument whose value is known only on the cluster. It is the output of `query`, piped through `filter`. */
  lastArgument: z.strictObject({ query: argv, filter: argv }).optional(),
  /**
   * Parts of arguments that are known only on the cluster. Each `placeholder` is replaced with the output of its
   * `query`.
   */
  lookups: z.array(z.strictObject({ placeholder: z.string(), query: argv })).optional(),
  /** Commands that must run immediately afterwards, regardless of the exit code. */
  followedBy: z.array(argv).optional(),
  readOnly: z.boolean().optional(),
  /**
   * Joins this command to the next or the previous one. The operator has nothing to check between the two, so both can
   * be pasted at once.
   */
  goesWith: z.enum(['next', 'previous']).optional(),
});

/**
 * Set if the upgrade's preparation has written a copy of the file that includes this change. `install` puts that copy
 * in place, and `revert` removes the change from the installed file.
 */
const prepared = z.enum(['install', 'revert']).optional();

const editPart = z.strictObject({
  kind: z.literal('edit'),
  /** The path as given to the rehearsal or, for a new file, its path on the host. */
  file: z.string(),
  /**
   * The changed lines, numbered as in the given file. `…` marks omitted, unchanged text. `before` is null in a new
   * file.
   */
  lines: z.array(z.strictObject({ line: z.number().int(), before: z.string().nullable(), after: z.string() })),
  /** Present if a command can make the edit. `unit` names the file if it is a systemd unit. */
  onHost: z.strictObject({ unit: z.string().nullable() }).optional(),
  prepared,
});

const settingsPart = z.strictObject({
  kind: z.literal('settings'),
  /** The path as given to the rehearsal. */
  file: z.string(),
  /** The name of the configuration within that file, such as an entry of a ConfigMap. */
  within: z.string().nullable(),
  /** The path of the file on the host, or null if it cannot be derived from the user's files. */
  pathOnHost: z.string().nullable(),
  /**
   * The changes, identified by key instead of by line, because a broker may have rewritten its file. Null means that
   * the key is absent.
   */
  changes: z.array(z.strictObject({ key: z.string(), from: z.string().nullable(), to: z.string().nullable() })),
  prepared,
});

/** Work for which no exact command or edit can be derived from the user's files. */
const manualPart = z.strictObject({
  kind: z.literal('manual'),
  task: z.enum(['install', 'use new release', 'use old release', 'start', 'stop', 'edit', 'copy']),
  text: z.string(),
  /** The folder of an installation, or the configuration of a server. */
  path: z.string().optional(),
});

export const instructionPartSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('text'), text: z.string() }),
  commandPart,
  editPart,
  settingsPart,
  manualPart,
  /**
   * Writes a copy of a file next to it, with changes that a later step installs; or checks that the copy is current.
   */
  z.strictObject({
    kind: z.literal('copy'),
    task: z.enum(['write', 'check']),
    of: z.discriminatedUnion('kind', [editPart, settingsPart]),
  }),
  /** A command that is already quoted, such as that of a `run` step. It can have several lines. */
  z.strictObject({ kind: z.literal('shell'), line: z.string() }),
]);

export type InstructionPart = z.infer<typeof instructionPartSchema>;
export type CommandPart = z.infer<typeof commandPart>;
export type FileEdit = z.infer<typeof editPart>;
export type SettingsEdit = z.infer<typeof settingsPart>;
export type FileChange = FileEdit | SettingsEdit;
export type ManualWork = z.infer<typeof manualPart>;

/** What an operator does on one host, in order. */
export interface Instruction {
  /** The host on which the operator works. Null if all servers are managed from one place. */
  readonly host: string | null;
  readonly parts: readonly InstructionPart[];
}

export const isFileChange = (part: InstructionPart): part is FileChange =>
  part.kind === 'edit' || part.kind === 'settings';

export const textPart = (text: string): InstructionPart => ({ kind: 'text', text });

export function manualWorkPart(task: ManualWork['task'], text: string, path?: string): InstructionPart {
  const whole = task === 'stop' ? t`${text} Wait until its process has exited.` : text;
  return { kind: 'manual', task, text: whole, ...(path !== undefined && { path }) };
}

export function command(
  host: string | null,
  args: readonly string[],
  more: Omit<CommandPart, 'kind' | 'host' | 'argv'> = {},
): CommandPart {
  return { kind: 'command', argv: [...args], host, ...more };
}

/** Removes duplicates. Servers that share a file or a command get identical instructions. */
export function distinctByJson<T>(values: readonly T[]): T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];
}
