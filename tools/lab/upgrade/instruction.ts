// What an operator does, as values. Nothing here is quoted or formatted: see `runbook/instruction-text.ts` of the operator's tools.

import { z } from 'zod';

const argv = z.array(z.string()).min(1);

const commandPart = z.strictObject({
  kind: z.literal('command'),
  argv,
  /** Where it runs; null: wherever the operator is, as with `kubectl`. */
  host: z.string().nullable(),
  /** Working folder, as a path on the host. */
  folder: z.string().optional(),
  /** Where that path is unknown: a file, as it was given to the rehearsal, whose folder on the host it is. */
  beside: z.string().optional(),
  env: z.record(z.string(), z.string()).optional(),
  /** Variables that it needs from the operator's shell. Their values may be secret, so they are not recorded. */
  inherits: z.array(z.string()).optional(),
  /** File that takes its standard output. */
  output: z.string().optional(),
  /** Commands that must follow without delay, whatever its exit code. */
  followedBy: z.array(argv).optional(),
  /** It changes nothing. */
  readOnly: z.boolean().optional(),
});

const editPart = z.strictObject({
  kind: z.literal('edit'),
  /** As it was given to the rehearsal; of a new file, its path on the host. */
  file: z.string(),
  /** Numbered as in the given file. `…` stands for unchanged text that is left out. `before` is null in a new file. */
  lines: z.array(z.strictObject({ line: z.number().int(), before: z.string().nullable(), after: z.string() })),
});

const settingsPart = z.strictObject({
  kind: z.literal('settings'),
  /** As it was given to the rehearsal. */
  file: z.string(),
  /** Name of the configuration inside of that file, such as an entry of a ConfigMap. */
  within: z.string().nullable(),
  /** Null where the user's files do not show it. */
  pathOnHost: z.string().nullable(),
  /** By key, not by line: a broker may have rewritten its file. Null: the key is absent. */
  changes: z.array(z.strictObject({ key: z.string(), from: z.string().nullable(), to: z.string().nullable() })),
});

/** Work for which the user's files show no exact command or edit. */
const manualPart = z.strictObject({
  kind: z.literal('manual'),
  task: z.enum(['install', 'use new release', 'use old release', 'start', 'stop', 'edit', 'copy']),
  text: z.string(),
  /** The folder of an installation, or the configuration of a server. */
  path: z.string().optional(),
});

export const part = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('text'), text: z.string() }),
  commandPart,
  editPart,
  settingsPart,
  manualPart,
  /** A command line that is quoted already. Only `legacy-sentences.ts` makes these. */
  z.strictObject({ kind: z.literal('shell'), line: z.string() }),
]);

export type Part = z.infer<typeof part>;
export type Command = z.infer<typeof commandPart>;
export type FileEdit = z.infer<typeof editPart>;
export type SettingsEdit = z.infer<typeof settingsPart>;
export type ManualWork = z.infer<typeof manualPart>;

/** What an operator does on one host, in order. */
export interface Instruction {
  /** Null: there is one place for all servers. */
  readonly host: string | null;
  readonly parts: readonly Part[];
}

export const prose = (text: string): Part => ({ kind: 'text', text });

export function manual(task: ManualWork['task'], text: string, path?: string): Part {
  return { kind: 'manual', task, text, ...(path !== undefined && { path }) };
}

export function command(
  host: string | null,
  args: readonly string[],
  more: Omit<Command, 'kind' | 'host' | 'argv'> = {},
): Command {
  return { kind: 'command', argv: [...args], host, ...more };
}

/** Without repetitions: servers that share a file or a command have the same instruction. */
export function distinct<T>(values: readonly T[]): T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];
}
