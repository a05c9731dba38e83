import path from 'node:path';
import escapeRegExp from 'escape-string-regexp';
import type { DeployedServer } from '../site/server.ts';
import type { SourceText, StartCommand } from '../../../model/deployment/platforms/workload.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { parseScriptCommands, isSystemdUnit } from '../../../model/deployment/platforms/shell/script-text.ts';
import { environmentFiles } from '../../../model/deployment/platforms/shell/environment-files.ts';
import { unitsIn } from './source-texts.ts';
import { resolveUserPath } from '../../../base/paths/user-folder.ts';
import { programInCommand } from '../../../model/deployment/platforms/program.ts';

export interface HostLaunch {
  readonly start: StartCommand;
  /** The script or unit that contains the start command, followed by the unit's environment files. */
  readonly files: readonly SourceText[];
  /** The systemd unit; null if a script is run by hand. */
  readonly unit: (SourceText & { readonly name: string }) | null;
  /** Host paths of the unit's environment files that the user did not provide. */
  readonly missing: readonly string[];
}

/**
 * A server's installation as derived from its start files. Paths are those on its host, or null if the files do not
 * resolve them.
 */
export interface Installation {
  /** The installation folder of the release. */
  readonly home: string | null;
  readonly conf: string | null;
  readonly workingFolder: string | null;
  readonly userHome: string | null;
  readonly variables: ReadonlyMap<string, string>;
}

export function launchOf({ file, sources }: DeployedServer): HostLaunch | null {
  const { start } = file.facts;
  const text = start && sources.get(start.path);
  if (start === undefined || text === undefined) return null;
  const script = { path: start.path, text };
  const runsScript = new RegExp(String.raw`^\s*ExecStart\s*=.*/${escapeRegExp(path.basename(start.path))}(\s|$)`, 'm');
  const beside = unitsIn(sources, path.dirname(start.path)).find(([, unit]) => runsScript.test(unit));
  const unit = isSystemdUnit(start.path) ? script : beside && { path: beside[0], text: beside[1] };
  if (unit === undefined) return { start, files: [script], unit: null, missing: [] };
  const named = environmentFiles(unit.path, unit.text).map(({ pathOnHost, candidates }) => ({
    pathOnHost,
    given: candidates.find((candidate) => sources.has(candidate)),
  }));
  const environments = named.flatMap(({ given }) =>
    given === undefined ? [] : [{ path: given, text: sources.get(given)! }],
  );
  return {
    start,
    files: [script, ...(unit === script ? [] : [unit]), ...environments],
    unit: {
      ...unit,
      name: path.basename(unit.path, '.service').replace(/@$/, () => `@${instanceOf(start, file.path)}`),
    },
    missing: named.flatMap(({ pathOnHost, given }) => (given === undefined ? [pathOnHost] : [])),
  };
}

/**
 * Returns the instance name of a template unit: `a` if the unit reads `broker-%i.conf` and the file is `broker-a.conf`.
 */
function instanceOf({ conf }: StartCommand, file: string): string {
  const [before = '', after = ''] = path.posix.basename(conf ?? '').split(/\$\{\w\}/);
  const baseName = path.basename(file);
  return baseName.slice(before.length, baseName.length - after.length);
}

/** System folders shared with other programs, which cannot be the folder of a release. */
const systemFolders = new Set(['/', '/usr', '/usr/local']);

export function installationOf({ start, files, unit }: HostLaunch): Installation {
  const [first, ...others] = files as [SourceText, ...SourceText[]];
  const inherited = others.flatMap(({ path: file, text }) =>
    isSystemdUnit(file) ? (text.match(/(?<=^\s*Environment\s*=).*/gm) ?? []) : text.split('\n'),
  );
  const exports = inherited
    .filter((line) => /^\s*"?\w+=/.test(line))
    .map((line) => `${isSystemdUnit(first.path) ? 'Environment=' : 'export '}${line}`);
  const commands = parseScriptCommands(first.path, [first.text, ...exports].join('\n'));
  const all = commands.flatMap(({ words }) => words);
  const variables = new Map(
    all.flatMap(({ text }) => {
      const [, name, value] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? [];
      return name === undefined ? [] : [[name, value!] as const];
    }),
  );
  const absolute = (text: string | null | undefined, from: string | null = null) => {
    const place = text?.replaceAll('${i}', unit?.name.split('@')[1] ?? '$') ?? '$';
    return /[$`~]/.test(place) || !(place.startsWith('/') || from !== null)
      ? null
      : path.posix.resolve(from ?? '/', place);
  };
  const cd = commands.findLast(
    ({ words, line }) => words[0]?.text === 'cd' && (isSystemdUnit(first.path) || line <= start.line),
  );
  const workingFolder = absolute(cd?.words[1]?.text);
  const call =
    commands
      .findLast(({ line, words }) => line <= start.line && words.some(({ text }) => text.includes(start.name)))
      ?.words.map(({ text }) => text) ?? [];
  const isProgram = (text: string) => path.posix.basename(text) === start.name && !/\s/.test(text);
  const args = call.some(isProgram) ? call : call.flatMap((text) => text.split(/\s+/));
  const program = absolute(args.find(isProgram), workingFolder);
  const ofProgram =
    program !== null && program.endsWith(`/bin/${start.name}`) ? path.posix.join(program, '../..') : null;
  const homes = new Set([
    ...(ofProgram === null || systemFolders.has(ofProgram) ? [] : [ofProgram]),
    ...(variables.has('ROCKETMQ_HOME') ? [absolute(variables.get('ROCKETMQ_HOME'))] : []),
  ]);
  return {
    home: homes.size === 1 ? [...homes][0]! : null,
    conf: absolute(programInCommand(args)?.conf, workingFolder),
    workingFolder,
    userHome: absolute(/-Duser\.home=([^\s"']+)/.exec(all.map(({ text }) => text).join(' '))?.[1]),
    variables,
  };
}

/**
 * Returns the folder of the start file on its host; null if unknown. The files that the user gave may be copies. They
 * count as the originals only if the start command names the configuration file by the same path that the user gave.
 */
export function startFolderOf({ file }: DeployedServer, launch: HostLaunch): string | null {
  return installationOf(launch).conf === resolveUserPath(file.path)
    ? path.dirname(resolveUserPath(launch.start.path))
    : null;
}

/** The installation folder that a server's start files name; null if they name none. */
export function homeOf(server: DeployedServer): string | null {
  const launch = launchOf(server);
  return launch && installationOf(launch).home;
}

export function newReleaseFolder(old: string, { rocketmq }: Target): string {
  const release = rocketmq ?? 'new';
  const named = path.posix.join(old, '..', path.posix.basename(old).replace(/\d+\.\d+\.\d+/, release));
  return named === old ? `${old}-${old.includes(release) ? 'new' : release}` : named;
}

/**
 * Returns the start files edited to use the new release's folder; null if no simple edit achieves that. Each candidate
 * edit is verified by parsing the result again.
 */
export function withNewReleaseFolder(launch: HostLaunch, old: string, next: string): HostLaunch | null {
  const end = String.raw`(?=/bin\b|/?(?:["'\s;&):]|$))`;
  const versionOf = (home: string) => /\d+\.\d+\.\d+/.exec(path.posix.basename(home))?.[0] ?? home;
  const candidates: readonly (readonly [pattern: string, to: string])[] = [
    [String.raw`(?<!user\.home=|[\w./])${escapeRegExp(old)}${end}`, next],
    [
      String.raw`(?<!user\.home=\S*)(?<=[/="'])${escapeRegExp(path.posix.basename(old))}${end}`,
      path.posix.basename(next),
    ],
    [String.raw`(?<=\w=["']?)${escapeRegExp(versionOf(old))}${end}`, versionOf(next)],
  ];
  const edited = candidates.map(([pattern, to]) => {
    const replaced = (line: string) =>
      /^\s*#/.test(line) ? line : line.replaceAll(new RegExp(pattern, 'g'), () => to);
    return launch.files.map(({ path: file, text }) => ({
      path: file,
      text: text.split('\n').map(replaced).join('\n'),
    }));
  });
  const files = edited.find((candidate) => installationOf({ ...launch, files: candidate }).home === next);
  return files === undefined ? null : { ...launch, files };
}
