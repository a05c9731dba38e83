// Invariant: a configuration value that a program may rewrite is never treated as certain. This module marks every
// configuration that a command may change, on any platform; `assumptions.ts` qualifies the findings that depend on one.
import path from 'node:path';
import { keysOfRole } from '../conf-file.ts';
import { programInCommand } from '../platforms/program.ts';
import { mayMatchFileName, type FileEditingPipeline, findFileEditingPipelines } from '../platforms/shell/rewrites.ts';
import type { FileLocation, LocatedSetting, Script } from '../platforms/workload.ts';
import type { DiscoveredConf } from './named-file.ts';

type PlacedRewrite = FileEditingPipeline & FileLocation;

export function markRewrittenConfs(files: readonly DiscoveredConf[], scripts: readonly Script[]): DiscoveredConf[] {
  const rewrites = new Map<DiscoveredConf, PlacedRewrite[]>(files.map((file) => [file, []]));
  const byWorkload = Map.groupBy(files, ({ workload }) => workload);
  const nearest = nearestFiles(files);
  const nearestTemplates = nearestFiles(files.filter((file) => (file.start ?? file.workload) == null));
  for (const script of scripts)
    for (const rewrite of findFileEditingPipelines(script.commands)) {
      const { workload } = script;
      const search = workload === undefined ? nearest : nearestTemplates;
      const workloadFiles = workload === undefined ? [] : (byWorkload.get(workload) ?? []);
      // A container's script can change only that container's configuration, or a template that no process reads
      // directly.
      const changed = [
        ...rewrite.names.flatMap((name) => search(name, script.path)),
        ...workloadFiles.filter((file) => rewrite.isOpaque || rewrite.names.some((name) => isNamed(file, name))),
      ];
      for (const file of new Set(changed))
        if (!rewrite.isLiteral || !hasLiteralText(file, script))
          rewrites.get(file)!.push({ ...rewrite, path: script.path });
    }
  return files.map((file) => rewritten(file, rewrites.get(file)!));
}

/** Whether the file's parsed settings already include the literal text that the script writes into it. */
function hasLiteralText({ within, start }: DiscoveredConf, script: Script): boolean {
  return within != null || script.workload !== undefined || start?.path === script.path;
}

function rewritten(file: DiscoveredConf, rewrites: readonly PlacedRewrite[]): DiscoveredConf {
  const at = rewrites[0] ?? file.rewrittenAt;
  if (at === undefined) return file;
  const words = [...new Set(rewrites.flatMap((rewrite) => rewrite.words))];
  // Mark the values that the script probably replaces as unresolved, because any finding about them would be noise.
  const isReplaced = ({ key, value }: LocatedSetting) =>
    placeholderPattern.test(value) || words.some((word) => word === key || value.includes(word));
  const pairs = file.pairs.map((pair) => (isReplaced(pair) ? { ...pair, isUnresolved: true } : pair));
  const isPartial = file.isPartial === true || rewrites.length > 0;
  const keys = keysOfRole[file.role];
  // A `sed` substitution can add a key only if the command names that key, or if it replaces a line that is not a
  // setting.
  const addsNoKey =
    file.isPartial !== true &&
    file.rewrittenAt === undefined &&
    rewrites.every(({ isSubstitution }) => isSubstitution) &&
    words.every((word) => !Object.hasOwn(keys, word) || pairs.some(({ key }) => key === word)) &&
    pairs.every(({ key }) => Object.hasOwn(keys, key));
  return { ...file, pairs, isPartial, addsNoKey, rewrittenAt: { path: at.path, line: at.line } };
}

/**
 * Matches placeholders that a script may replace: `${NAME}`, `$NAME`, `{{ name }}`, `__NAME__`, `@NAME@` and `<name>`.
 */
const placeholderPattern = /\$\{?\w|\{\{|__\w+__|@\w+@|<[\w-]+>/;

const names = new WeakMap<DiscoveredConf, readonly string[]>();

/**
 * Whether `written` may refer to the file: by its local name, its name in a ConfigMap, or the path at which its process
 * reads it.
 */
function isNamed(file: DiscoveredConf, written: string): boolean {
  if (!names.has(file)) {
    const { within, start, workload } = file;
    const asked = start?.conf ?? workload?.docker?.reads.path ?? programInCommand(workload?.command?.words ?? [])?.conf;
    const readsNothing = start?.reads === 'nothing' || workload?.docker?.reads.from === 'nothing';
    const sourcePaths = readsNothing ? [] : [within ?? file.path, asked ?? []].flat();
    names.set(
      file,
      sourcePaths.map((name) => path.basename(name)),
    );
  }
  return names.get(file)!.some((name) => mayMatchFileName(written, name));
}

/**
 * Returns a function that resolves a file name in a script. It searches the script's folder tree and then each
 * parent's, and stops at the first with a match.
 */
function nearestFiles(files: readonly DiscoveredConf[]): (name: string, script: string) => readonly DiscoveredConf[] {
  const below = Map.groupBy(
    files.flatMap((file) => {
      const places = [file.path, (file.start ?? file.workload ?? file).path];
      return [...new Set(places.flatMap(enclosingFolders))].map((folder) => ({ folder, file }));
    }),
    ({ folder }) => folder,
  );
  const found = new Map<string, readonly DiscoveredConf[]>();
  const inFolder = (folder: string, name: string) => {
    const key = `${folder}\0${name}`;
    if (!found.has(key))
      found.set(key, below.get(folder)?.flatMap(({ file }) => (isNamed(file, name) ? [file] : [])) ?? []);
    return found.get(key)!;
  };
  return (name, script) => {
    const folder = enclosingFolders(script).find((folder) => inFolder(folder, name).length > 0);
    return folder === undefined ? [] : inFolder(folder, name);
  };
}

/** The folders that contain a file, innermost first. */
export function enclosingFolders(file: string): string[] {
  const parts = path.resolve(file).split(path.sep);
  return parts.slice(1).map((_, i) => parts.slice(0, -1 - i).join(path.sep));
}
