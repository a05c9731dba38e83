import path from 'node:path';
import type { ComposeLayer } from './compose-layer.ts';
import { parseEnvFile } from './compose-variables.ts';
import type { FileAccess } from '../reader.ts';
import type { ReaderResult } from '../workload.ts';
import { composeCallsIn, type ScriptComposeCall } from './compose-calls.ts';

/** The default file names of `docker compose up`, in order of preference. */
const mainNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrideNames = mainNames.map((name) => name.replace('.y', '.override.y'));

export const isDefaultComposeFile = (file: string) => mainNames.includes(path.basename(file));

export interface ComposeFileSet {
  /** The files of one project, in merge order. */
  readonly layers: readonly ComposeLayer[];
  readonly call: ScriptComposeCall;
}

export interface ComposeGrouping {
  readonly sets: readonly ComposeFileSet[];
  readonly leftOut: ReaderResult['leftOut'];
}

/**
 * Opens a Compose file that another file references. A missing or invalid file yields null and is reported as skipped.
 */
export type OpenComposeFile = (file: string) => ComposeLayer | null;

/** Groups a folder's Compose files into projects: the default files, and those that the user or a script names. */
export function groupComposeFiles(
  files: readonly ComposeLayer[],
  around: FileAccess,
  open: OpenComposeFile,
): ComposeGrouping {
  const find = (names: readonly string[]) =>
    names.flatMap((name) => files.filter((file) => path.basename(file.path) === name))[0];
  const main = find(mainNames);
  const override = find(overrideNames);
  const { folder } = files[0]!;
  const folderCalls = composeCallsIn(folder, folder, around);
  const calls = folderCalls.length > 0 ? folderCalls : composeCallsIn(path.join(folder, '..'), folder, around);
  const declared = declaredSets(files, calls, around, open);
  const isDeclared = (file: ComposeLayer) => declared.some(({ layers }) => layers.includes(file));
  // A script's Compose command with unresolved options may be the command that starts these files, so mark the assumed
  // command as unresolved too.
  const unresolved = calls.find(({ isUnresolved }) => isUnresolved);
  const assumed = (first: ComposeLayer, named: readonly ComposeLayer[]): ScriptComposeCall => ({
    ...defaultCall(first.path, named),
    ...(unresolved !== undefined && { script: unresolved.script, isUnresolved: true }),
  });
  const alone = (file: ComposeLayer) => ({ layers: [file], call: assumed(file, [file]) });
  if (main === undefined)
    return { sets: [...declared, ...files.filter((file) => !isDeclared(file)).map(alone)], leftOut: [] };
  const named = files.filter((file) => file.isNamed && file !== main && file !== override);
  const changes = named.filter((file) => isOverrideOf(file, main));
  const usual = [main, ...(override ? [override] : []), ...changes];
  const plain = changes.length === 0 ? plainCall(calls, folder) : undefined;
  const call = plain === undefined ? assumed(main, changes.length === 0 ? [] : usual) : { ...plain, beside: main.path };
  const sets = [
    ...(isDeclared(main) ? [] : [{ layers: usual, call }]),
    ...declared,
    ...named.filter((file) => !changes.includes(file) && !isDeclared(file)).map(alone),
  ];
  const taken = new Set(sets.flatMap(({ layers }) => layers));
  const read = sets
    .find(({ layers }) => layers.includes(main))!
    .layers.map((file) => path.basename(file.path))
    .join(' and ');
  const why = `docker compose reads ${read} here. Specify this file too if you start it with -f`;
  return {
    sets,
    leftOut: files.filter((file) => !taken.has(file)).map((file) => ({ path: file.path, line: 1, why })),
  };
}

export function defaultOverrideIn(folder: string, around: FileAccess): string | null {
  const there = new Set(around.names(folder));
  const name = overrideNames.find((name) => there.has(name));
  return name === undefined ? null : path.join(folder, name);
}

/** Whether `file` is an override: it has services without an image of their own, and `main` defines all of them. */
function isOverrideOf(file: ComposeLayer, main: ComposeLayer): boolean {
  const known = new Set(main.tree.at('services').entries.map(([name]) => name));
  const incomplete = file.tree
    .at('services')
    .entries.filter(([, service]) => !['image', 'build', 'extends'].some((key) => service.at(key).exists));
  return incomplete.length > 0 && incomplete.every(([name]) => known.has(name));
}

/** The sets of files named by COMPOSE_FILE in `.env`, or else by `-f` in the scripts. */
function declaredSets(
  files: readonly ComposeLayer[],
  calls: readonly ScriptComposeCall[],
  around: FileAccess,
  open: OpenComposeFile,
): ComposeFileSet[] {
  const { folder } = files[0]!;
  const plain = plainCall(calls, folder);
  const byEnv = parseEnvFile(around.text(path.join(folder, '.env')) ?? '', '.env').findLast(
    ({ key }) => key === 'COMPOSE_FILE',
  );
  if (byEnv !== undefined) {
    const places = byEnv.value.split(/[:;,]/).map((name) => path.join(folder, name));
    const call = calls.find((call) => call.files.length > 0 && call.files.join() === places.join()) ?? plain;
    return setsOf([{ ...(call ?? defaultCall(path.join(folder, '.env'), [])), files: places }], files, open);
  }
  // If any Compose command has no -f option, assume that the default files are used, whichever files the other commands
  // name.
  return plain === undefined ? setsOf(calls, files, open) : [];
}

function plainCall(calls: readonly ScriptComposeCall[], folder: string): ScriptComposeCall | undefined {
  return calls.find(({ files, cwd }) => files.length === 0 && path.relative(cwd, folder) === '');
}

/**
 * Builds one set of files for each Compose command. If several commands name the same file, only the first command is
 * used.
 */
function setsOf(
  calls: readonly ScriptComposeCall[],
  files: readonly ComposeLayer[],
  open: OpenComposeFile,
): ComposeFileSet[] {
  const known = new Map(files.map((file) => [path.normalize(file.path), file]));
  const taken = new Set<string>();
  return calls.flatMap((call) => {
    const places = call.files;
    if (!places.some((place) => known.has(place)) || places.some((place) => taken.has(place))) return [];
    for (const place of places) taken.add(place);
    return [{ layers: places.flatMap((place) => known.get(place) ?? open(place) ?? []), call }];
  });
}

/**
 * Returns the `docker compose` command that is assumed when no script starts these files. `named` lists the files that
 * need `-f`.
 */
function defaultCall(beside: string, named: readonly ComposeLayer[]): ScriptComposeCall {
  const argv = ['docker', 'compose', ...named.flatMap((file) => ['-f', path.basename(file.path)])];
  const nothing = { env: {}, folder: null, script: null, isUnresolved: false, envFiles: [], project: null };
  return { ...nothing, argv, beside, cwd: path.dirname(beside), files: named.map((file) => file.path) };
}
