import { type Dirent, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { readErrorText } from '../../../base/input/input-file.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import type { InputFiles } from './input-files.ts';
import { mayBeDeploymentFileName } from './read-sources.ts';
import type { Role } from '../role.ts';

export const isConfName = (name: string) => /\.(conf|properties)$/i.test(name) || /^rmq-proxy.*\.json$/.test(name);
export const isTemplateName = (name: string) => /\.(conf|properties)\.(j2|jinja2?|tmpl|tpl|template|erb)$/i.test(name);

const isOfInterest = (name: string) => isConfName(name) || isTemplateName(name) || mayBeDeploymentFileName(name);

/** Folders of development tools, and the `..data` folders behind the links of a mounted ConfigMap. */
const toolFolder = /^(\.(git|github|svn|hg|idea|vscode|mvn|gradle|cache)|\.\..*|node_modules)$/;

interface SearchRequest {
  readonly base: string;
  /** An example command on sample files, suggested when a path does not exist. */
  readonly sample?: string;
}

export interface RequestedFile {
  readonly file: string;
  readonly role: Role | null;
  readonly inFolder: boolean;
  /** The path that the user gave: the file itself, or a folder that contains it. */
  readonly asked: string;
}

/**
 * Expands the given files and folders into files. Entries that cannot be searched are recorded in `input`. Throws
 * `SetupError` for a path that does not exist or cannot be opened.
 */
export function expandInputPaths(
  request: SearchRequest,
  names: readonly string[],
  role: Role | null,
  input: InputFiles,
): RequestedFile[] {
  return names.flatMap((name): RequestedFile[] => {
    if (!statOfNamed(request, name).isDirectory()) return [{ file: name, role, inFolder: false, asked: name }];
    const found = new FolderSearch(request.base, name, input).filesIn(name, 0);
    if (found.filter((file) => isConfName(path.basename(file))).length > inputLimits.configurations)
      throw new SetupError(
        `${name} holds more than ${inputLimits.configurations} configuration files. Specify a smaller folder.`,
      );
    return found.map((file) => ({ file, role, inFolder: true, asked: name }));
  });
}

function statOfNamed({ base, sample }: SearchRequest, name: string): Stats {
  try {
    return statSync(path.resolve(base, name));
  } catch (thrown) {
    if (!/^(ENOENT|ENOTDIR)$/.test((thrown as NodeJS.ErrnoException).code ?? ''))
      throw new SetupError(`${name} cannot be read: ${readErrorText(thrown)}.`, { cause: thrown });
    const hint = sample === undefined ? '' : `\nTo try it on sample files: ${sample}`;
    throw new SetupError(`${name} does not exist (looked for in ${base}).${hint}`, { cause: thrown });
  }
}

/** Finds each file below a folder once. Follows symbolic links, because mounted ConfigMaps consist of them. */
class FolderSearch {
  readonly #base: string;
  readonly #root: string;
  readonly #input: InputFiles;
  readonly #visited = new Set<string>();
  #entries = 0;

  constructor(base: string, root: string, input: InputFiles) {
    this.#base = base;
    this.#root = root;
    this.#input = input;
  }

  filesIn(folder: string, depth: number): string[] {
    // Visit hidden entries last, so that a file that can be reached under both a visible and a hidden path is reported
    // under the visible path.
    const { visible = [], hidden = [] } = Object.groupBy(this.#list(folder), ({ name }) =>
      name.startsWith('.') ? 'hidden' : 'visible',
    );
    return [...visible, ...hidden].flatMap((entry) => this.#visit(path.join(folder, entry.name), entry, depth));
  }

  #visit(name: string, entry: Dirent, depth: number): string[] {
    const place = path.resolve(this.#base, name);
    let target: Dirent | Stats;
    let real: string;
    try {
      target = entry.isSymbolicLink() ? statSync(place) : entry;
      if (target.isDirectory() && toolFolder.test(entry.name)) return this.#ignore(name, 'it belongs to a tool');
      if (entry.name.startsWith('._')) return this.#ignore(name, 'it is metadata of macOS');
      if (!target.isDirectory() && !isOfInterest(entry.name)) {
        if (!target.isFile()) return this.#ignore(name, 'it is not a regular file');
        this.#input.others.push(name);
        return [];
      }
      real = realpathSync.native(place);
    } catch (thrown) {
      // Keep an unreadable configuration, so that it is reported as a finding.
      if (isConfName(entry.name)) return [name];
      return isOfInterest(entry.name)
        ? this.#skip(name, readErrorText(thrown))
        : this.#ignore(name, readErrorText(thrown));
    }
    if (this.#visited.has(real)) return this.#ignore(name, 'it was found under another name too');
    this.#visited.add(real);
    if (target.isFile()) return [name];
    if (!target.isDirectory()) return this.#skip(name, 'it is not a regular file');
    if (depth === inputLimits.nesting) return this.#skip(name, `it is more than ${depth} folders deep`);
    const found = this.filesIn(name, depth + 1);
    const isHidden = entry.name.startsWith('.') && found.length > 0;
    return isHidden ? this.#skip(name, 'it is a hidden folder: specify it explicitly to check it') : found;
  }

  #list(folder: string): Dirent[] {
    let entries: Dirent[];
    try {
      entries = readdirSync(path.resolve(this.#base, folder), { withFileTypes: true });
    } catch (thrown) {
      if (folder !== this.#root) return this.#skip(folder, readErrorText(thrown));
      throw new SetupError(`${folder} cannot be read. Specify the files, or give this user read permission.`, {
        cause: thrown,
      });
    }
    this.#entries += entries.length;
    if (this.#entries > inputLimits.folderEntries)
      throw new SetupError(
        `${this.#root} holds more than ${inputLimits.folderEntries} files. Specify a smaller folder.`,
      );
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  #ignore(name: string, why: string): [] {
    this.#input.ignored.push({ path: name, why });
    return [];
  }

  #skip(name: string, why: string): [] {
    this.#input.skip(name, why);
    return [];
  }
}
