import path from 'node:path';
import { normalizedPath } from '../../place-on-machine.ts';
import type { Container, ContainerMount } from './container.ts';
import type { ContainerProgram } from './container-program.ts';
import { commandsOfContainer, filesWrittenByCommand } from './container-script.ts';
import { isApacheImageOrMirror, releaseOfImage } from '../image.ts';
import { localFilesForPath } from '../meant-files.ts';
import type { ServerProgram } from '../program.ts';
import type { FileAccess } from '../reader.ts';
import { hasUnresolvedSettings, parseSettingsFromLines } from '../shell/shell-files.ts';
import { mayMatchFileName, findFileEditingPipelines } from '../shell/rewrites.ts';
import type { ContainerConfSource, Mount, LocatedSetting } from '../workload.ts';
import { nameInConfFolder, sampleSettings } from '../sample-files.ts';

export interface ContainerConf {
  readonly reading: ContainerConfSource;
  readonly path: string;
  /** The name of the configuration within the file `path`; null if that whole file is the configuration. */
  readonly within: string | null;
  readonly line: number;
  /** The settings; null if the given files do not determine them. */
  readonly pairs: readonly LocatedSetting[] | null;
  readonly isPartial?: boolean;
}

export function findContainerConf(container: Container, program: ContainerProgram, around: FileAccess): ContainerConf {
  const location = { path: container.path, within: container.name, line: container.line };
  const requestedPath = confPathOf(program);
  if (program.isIdle) return { ...location, reading: { from: 'idle', path: null }, pairs: null };
  if (requestedPath === null && program.isKnown)
    return { ...location, reading: { from: 'nothing', path: null }, pairs: [] };
  const written = filesWrittenByCommand(container).findLast(
    (file) => requestedPath !== null && mayBeSameFile(file.path, requestedPath),
  );
  const lines = written === undefined ? [] : parseSettingsFromLines(written.lines);
  const isPartial = written !== undefined && hasUnresolvedSettings(written.lines);
  if (written?.isAddition === false) {
    const reading = { from: 'file', path: requestedPath } as const;
    return { path: container.path, within: written.path, line: written.line, reading, pairs: lines, isPartial };
  }
  const before: ContainerConf = {
    ...location,
    ...(mountedConf(container, program, requestedPath, around) ?? withoutMount(container, program, requestedPath)),
  };
  const added = lines.map(({ key, value, line, isUnresolved }) => ({
    path: container.path,
    key,
    value,
    line,
    isUnresolved,
  }));
  if (mayWrite(container, before.reading))
    return { ...location, reading: { from: 'unknown', path: requestedPath }, pairs: null };
  return { ...before, pairs: before.pairs && [...before.pairs, ...added], isPartial: isPartial || before.isPartial };
}

/**
 * Whether the container's command may write the configuration file: it may create a file that the image lacks, or
 * replace the image's sample with a mounted file.
 */
function mayWrite(container: Container, { from, path: requestedPath }: ContainerConfSource): boolean {
  if (from !== 'missing' && (from !== 'image' || !container.mounts.some(({ kind }) => kind === 'file'))) return false;
  return findFileEditingPipelines(commandsOfContainer(container)).some(
    ({ isOpaque, isLiteral, names }) =>
      isOpaque || (!isLiteral && names.some((name) => mayMatchFileName(name, path.posix.basename(requestedPath!)))),
  );
}

/**
 * Returns the mounts that can supply the file `requestedPath`. A relative path is resolved in the folder of the image's
 * release, so mounts into another release's folder are excluded.
 */
function mountsFor({ image, mounts }: Container, requestedPath: string): readonly ContainerMount[] {
  const release = isApacheImageOrMirror(image) && !requestedPath.startsWith('/') ? releaseOfImage(image) : null;
  if (release === null) return mounts;
  return mounts.filter(({ target }) => (/\/rocketmq-(\d+\.\d+\.\d+)\//.exec(target)?.[1] ?? release) === release);
}

/** The configuration from a volume, a mounted file or an inline config; null if nothing is mounted at its path. */
function mountedConf(
  container: Container,
  program: ContainerProgram,
  requestedPath: string | null,
  around: FileAccess,
): ContainerConf | null {
  const mounted =
    requestedPath === null
      ? guessMountedConf(container, program)
      : mountSourceOf(mountsFor(container, requestedPath), requestedPath);
  if (mounted === null) return null;
  const { mount, source } = mounted;
  const reading = { from: 'file', path: requestedPath ?? mount.target } as const;
  if (mount.lines !== undefined) {
    const { path: file } = container;
    const pairs = parseSettingsFromLines(mount.lines);
    const isPartial = hasUnresolvedSettings(mount.lines);
    return { path: file, within: mount.source, line: mount.lines[0]?.line ?? mount.line, reading, pairs, isPartial };
  }
  const meant = path.isAbsolute(source) ? localFilesForPath(source, container.path, around) : [];
  for (const file of mount.kind === 'file'
    ? [source, ...alternativeSourcePaths(container, source, around), ...meant]
    : []) {
    const pairs = around.pairs(file);
    if (pairs !== null) return { path: file, within: null, line: 1, reading, pairs };
  }
  const { path: file, name, line } = container;
  return {
    path: file,
    within: name,
    line,
    reading: { from: 'absent', path: requestedPath ?? mount.target },
    pairs: null,
  };
}

/**
 * Other local paths at which a mount's source may be. Users often copy files without their parent folders, or into one
 * folder with the host name as a prefix.
 */
function alternativeSourcePaths(container: Container, source: string, around: FileAccess): string[] {
  const folder = path.dirname(container.path);
  const name = path.basename(source);
  const parts = source.split('/').filter((part) => part !== '' && part !== '..');
  const below = path.isAbsolute(source) ? parts.map((_, i) => parts.slice(i).join('/')) : [];
  const renamed = around
    .names(folder)
    .filter((other) => other.endsWith(name) && /[-_.]$/.test(other.slice(0, -name.length)));
  return [...below, name, ...(renamed.length === 1 ? renamed : [])].map((file) => path.join(folder, file));
}

export function confPathOf({ role, conf, withProxy }: ServerProgram): string | null {
  if (conf !== null) return conf;
  if (role === 'proxy') return '../conf/rmq-proxy.json';
  return role === 'broker' && withProxy ? '../conf/broker.conf' : null;
}

/** The configuration when nothing is mounted at its path: it comes from the image, is missing, or is unknown. */
function withoutMount(
  container: Container,
  program: ContainerProgram,
  requestedPath: string | null,
): Pick<ContainerConf, 'reading' | 'pairs'> {
  const unknown = { reading: { from: 'unknown', path: requestedPath }, pairs: null } as const;
  if (
    requestedPath === null ||
    container.isBuilt ||
    !isApacheImageOrMirror(container.image) ||
    /[$`]/.test(requestedPath)
  )
    return unknown;
  if (nameInConfFolder(container.image, requestedPath) === null)
    return { reading: { from: 'missing', path: requestedPath }, pairs: null };
  const { line } = container.command ?? container;
  const pairs = sampleSettings(container.image, requestedPath, line) ?? (program.role === 'proxy' ? [] : null);
  return pairs === null ? unknown : { reading: { from: 'image', path: requestedPath }, pairs };
}

/**
 * Guesses which mounted file is the configuration when the container's command is unknown. It is the file that an
 * environment variable names, or else a file whose name suggests the role.
 */
function guessMountedConf({ mounts, environment }: Container, { role }: ContainerProgram) {
  const named = environment
    .filter(({ value }) => role !== 'proxy' && /^\/\S*\.(conf|properties)$/.test(value))
    .flatMap(({ value }) => mountSourceOf(mounts, value) ?? []);
  if (named.length === 1) return named[0]!;
  const pattern = {
    broker: /broker.*\.(conf|properties)$/,
    namesrv: /name-?srv.*\.(conf|properties)$/,
    controller: /controller.*\.(conf|properties)$/,
    proxy: /proxy.*\.json$/,
  }[role];
  const mount = mounts.find(({ target }) => pattern.test(target));
  return mount === undefined ? null : { mount, source: mount.source };
}

/**
 * Maps a path in the container to its mount and source. A relative path is matched by suffix, as its base is unknown.
 */
export function mountSourceOf<M extends Mount>(mounts: readonly M[], inContainer: string) {
  const requestedPath = path.posix.normalize(inContainer);
  const found = mounts.flatMap((mount) => {
    const target = normalizedPath(mount.target);
    const rest = requestedPath.startsWith('/')
      ? below(target, requestedPath)
      : restAfterSuffixMatch(target, requestedPath);
    return rest === null
      ? []
      : [{ mount, source: rest === '' ? mount.source : path.posix.join(mount.source, rest), length: target.length }];
  });
  return found.toSorted((a, b) => b.length - a.length)[0] ?? null;
}

function below(target: string, requestedPath: string): string | null {
  if (requestedPath === target) return '';
  return requestedPath.startsWith(`${target}/`) ? requestedPath.slice(target.length + 1) : null;
}

/**
 * Matches a relative `requestedPath` against a mount `target` that ends with the path's leading folders, and returns
 * the rest of the path; null if they do not match. For example, `/opt/mq/conf` and `../conf/b.conf` give `b.conf`.
 */
function restAfterSuffixMatch(target: string, requestedPath: string): string | null {
  const parts = requestedPath.replace(/^((\.\.?|\$[^/]*)\/)+/, '').split('/');
  for (let count = parts.length; count > 0; count--)
    if (target.endsWith(`/${parts.slice(0, count).join('/')}`)) return parts.slice(count).join('/');
  return null;
}

export function mayBeSameFile(written: string, requestedPath: string): boolean {
  return (
    written === requestedPath ||
    (path.posix.basename(written) === path.posix.basename(requestedPath) &&
      !(written.startsWith('/') && requestedPath.startsWith('/')))
  );
}
