import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { type Role, roles } from '../role.ts';

interface Named {
  readonly path: string;
  /** Name of a configuration that is not the whole file. */
  readonly within?: string | null;
  readonly role: Role;
  readonly workload?: { readonly name: string } | null;
}

export interface PerFileArgument {
  /** The argument as typed. */
  readonly text: string;
  readonly value: string;
}

/**
 * The `file=value` arguments of one option. A file is identified by its path, its unique base name, or its container.
 */
export class PerFileArguments {
  readonly #byFile = new Map<Named, PerFileArgument>();

  /**
   * Throws `SetupError` for an invalid argument.
   * @param takes whether the option also accepts `role=value`, and a bare value for all files
   */
  constructor(
    option: string,
    texts: readonly string[],
    files: readonly Named[],
    takes: { readonly roles?: boolean; readonly all?: boolean } = {},
  ) {
    // Apply the least specific arguments first, so that a value for a file overrides a value for its role, which
    // overrides a value for all files.
    const widths = texts.map((text) => ({ text, ...select(option, text, files, takes) }));
    for (const { text, value, chosen } of widths.sort((a, b) => b.width - a.width)) {
      for (const file of chosen) this.#byFile.set(file, { text, value });
    }
  }

  of(file: Named): PerFileArgument | null {
    return this.#byFile.get(file) ?? null;
  }
}

function select(option: string, text: string, files: readonly Named[], takes: { roles?: boolean; all?: boolean }) {
  const equals = text.lastIndexOf('=');
  if (equals < 0 && takes.all) return { value: text, chosen: files, width: 2 };
  if (equals < 1 || equals === text.length - 1) throw new SetupError(`${option} ${text}: expected file=value.`);
  const name = text.slice(0, equals);
  const value = text.slice(equals + 1);
  if (takes.roles && roles.some((role) => role === name)) {
    return { value, chosen: files.filter(({ role }) => role === name), width: 1 };
  }
  const exact = files.filter((file) => path.normalize(file.path) === path.normalize(name));
  const byPath = exact.length > 0 ? exact : files.filter((file) => path.basename(file.path) === name);
  const chosen =
    byPath.length > 0 ? byPath : files.filter(({ within, workload }) => within === name || workload?.name === name);
  const isOneFile = new Set(chosen.map((file) => file.path)).size === 1;
  // A manifest's path selects all configurations in it. A value for one of them, selected by its name, overrides the
  // value for the manifest, and so gets a lower width.
  if (chosen.length === 1 || (isOneFile && takes.all)) return { value, chosen, width: byPath.length > 0 ? 0 : -1 };
  const names = new Set(chosen.map((file) => (isOneFile ? (file.within ?? file.path) : file.path)));
  const why = chosen.length === 0 ? 'is not one of the given files' : `could be ${[...names].join(' or ')}`;
  throw new SetupError(`${option} ${text}: ${name} ${why}.`);
}
