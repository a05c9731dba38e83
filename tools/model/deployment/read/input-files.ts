import { readdirSync, type Stats, statSync } from 'node:fs';
import path from 'node:path';
import { parseAllProperties, type PropertyLine } from '../../../../reference-impl/config/properties.ts';
import { readErrorText, readInputFile, textOfInput, type UnreadableInput } from '../../../base/input/input-file.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { parseProxyConfig } from './proxy-file.ts';
import type { FolderOwner, UncheckedInput } from '../platforms/workload.ts';
import { parseReleaseComment } from './saved-release.ts';

/**
 * A file or folder that is irrelevant to the servers. Unlike an `UncheckedInput`, it does not make the check
 * incomplete.
 */
export interface IgnoredInput {
  readonly path: string;
  readonly why: string;
}

/**
 * Reads the user's files, each only once and subject to size limits. Also records the files that exist but were not
 * read.
 */
export class InputFiles {
  readonly #base: string;
  readonly #contents = new Map<string, Buffer | UnreadableInput>();
  readonly #skipped = new Map<string, UncheckedInput>();
  readonly #names = new Map<string, readonly string[]>();
  /** The entries of the given folders that were not searched or opened, because they cannot matter. */
  readonly ignored: IgnoredInput[] = [];
  /** The files in the given folders whose names suggest neither a configuration nor a deployment. */
  readonly others: string[] = [];

  constructor(base: string) {
    this.#base = base;
  }

  get skipped(): readonly UncheckedInput[] {
    return [...this.#skipped.values()];
  }

  skip(file: string, why: string): void {
    this.#skipped.set(this.place(file), { path: file, line: 1, why });
  }

  /** Why `file` was skipped; undefined if it was read, or never requested. */
  whySkipped(file: string): string | undefined {
    return this.#skipped.get(this.place(file))?.why;
  }

  /** Text of a manifest, script or similar file. Null when there is no such file, or when it was skipped. */
  text(file: string): string | null {
    if (!this.isFile(file)) return null;
    const content = textOfInput(this.#content(file, inputLimits.deploymentBytes));
    if (typeof content === 'string') return content;
    this.skip(file, content.why);
    return null;
  }

  /**
   * The settings of a configuration file or pipe; null if skipped. An unreadable file yields one line with `damage`.
   */
  settings(file: string, isProxy = false): PropertyLine[] | null {
    const content = this.#content(file, inputLimits.settingsBytes);
    if (!Buffer.isBuffer(content)) {
      if (content.kind === 'failed') return [{ key: '', value: '', line: 1, damage: content.why }];
      this.skip(file, content.why);
      return null;
    }
    const isJson = isProxy || file.endsWith('.json');
    return isJson ? parseProxyConfig(content.toString('utf8')) : parseAllProperties(content.toString('latin1'));
  }

  /** Returns the release that is recorded in a configuration saved from a running server; null for any other file. */
  savedRelease(file: string): string | null {
    const content = this.#content(file, inputLimits.settingsBytes);
    return Buffer.isBuffer(content) ? parseReleaseComment(content.toString('latin1')) : null;
  }

  /**
   * Returns the text of a file of unknown kind, or the reason why it cannot be read. Unlike `text`, this method neither
   * caches the content nor records the file as skipped.
   */
  preview(file: string): string | UnreadableInput {
    const place = this.place(file);
    const content =
      this.#contents.get(`${inputLimits.deploymentBytes} ${place}`) ?? readInputFile(place, inputLimits.settingsBytes);
    // The caller only searches it for names in ASCII, which any encoding has.
    return Buffer.isBuffer(content) ? content.toString().replaceAll('\0', '') : content;
  }

  isFile(file: string): boolean {
    return this.#stat(file)?.isFile() === true;
  }

  owner(folder: string): FolderOwner {
    if (process.platform !== 'linux') return 'unknown';
    try {
      const stat = statSync(this.place(folder), { throwIfNoEntry: false });
      return stat === undefined ? 'absent' : { user: stat.uid, group: stat.gid, mode: stat.mode };
    } catch {
      return 'unknown';
    }
  }

  /** Lists a folder. Failures are not recorded, because readers probe folders speculatively. */
  names(folder: string): readonly string[] {
    try {
      if (!this.#names.has(folder)) this.#names.set(folder, readdirSync(this.place(folder)));
      return this.#names.get(folder)!;
    } catch {
      return [];
    }
  }

  #stat(file: string): Stats | undefined {
    try {
      return statSync(this.place(file));
    } catch (thrown) {
      // Any other error means that the path, which another file referenced, does not exist on this machine.
      if (/^(EACCES|ELOOP|EIO)$/.test((thrown as NodeJS.ErrnoException).code ?? ''))
        this.skip(file, readErrorText(thrown));
      return undefined;
    }
  }

  #content(file: string, bytesMax: number): Buffer | UnreadableInput {
    const key = `${bytesMax} ${this.place(file)}`;
    const content = this.#contents.get(key) ?? readInputFile(this.place(file), bytesMax);
    this.#contents.set(key, content);
    return content;
  }

  /** The absolute path, which identifies a file however it was named. */
  place(file: string): string {
    return path.resolve(this.#base, file);
  }
}
