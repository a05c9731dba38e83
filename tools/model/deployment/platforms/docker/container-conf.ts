import path from 'node:path';
import { normalizedPath } from '../../place-on-machine.ts';
import type { Container, ContainerMount } from './container.ts';
import type { ContainerProgram } from './container-program.ts';
import { commandsOfContainer, filesOfCommand } from './container-script.ts';
import { isApacheImageOrMirror, releaseOfImage } from '../image.ts';
import { localFilesForPath } from '../meant-files.ts';
import type { Program } from '../program.ts';
import type { FileAccess } from '../reader.ts';
import { hasUnresolvedSettings, settingsIn } from '../shell/shell-files.ts';
import { mayName, rewritesIn } from '../shell/rewrites.ts';
import type { ConfReading, Mount, PlacedLine } from '../workload.ts';
import { nameInConfFolder, sampleSettings } from '../sample-files.ts';

export interface ContainerConf {
  readonly reading: ConfReading;
  readonly path: string;
  /** Null when `path` is the configuration itself. */
  readonly within: string | null;
  readonly line: number;
  /** The settings; null if the given files do not determine them. */
  readonly pairs: readonly PlacedLine[] | null;
  readonly isPartial?: boolean;
}

export function confOf(container: Container, program: ContainerProgram, around: FileAccess): ContainerConf {
  const location = { path: container.path, within: container.name, line: container.line };
  const asked = confPathOf(program);
  if (program.isIdle) return { ...location, reading: { from: 'idle', path: null }, pairs: null };
  if (asked === null && program.isKnown) return { ...location, reading: { from: 'nothing', path: null }, pairs: [] };
  const written = filesOfCommand(container).findLast((file) => asked !== null && mayBeSameFile(file.path, asked));
  const lines = written === undefined ? [] : settingsIn(written.lines);
  const isPartial = written !== undefined && hasUnresolvedSettings(written.lines);
  if (written?.isAddition === false) {
    const reading = { from: 'file', path: asked } as const;
    return { path: container.path, within: written.path, line: written.line, reading, pairs: lines, isPartial };
  }
  const before: ContainerConf = {
    ...location,
    ...(mountedConf(container, program, asked, around) ?? withoutMount(container, program, asked)),
  };
  const added = lines.map(({ key, value, line, isUnresolved }) => ({
    path: container.path,
    key,
    value,
    line,
    isUnresolved,
  }));
  if (mayWrite(container, before.reading))
    return { ...location, reading: { from: 'unknown', path: asked }, pairs: null };
  return { ...before, pairs: before.pairs && [...before.pairs, ...added], isPartial: isPartial || before.isPartial };
}

/**
 * Whether the container's command may create the file that its image lacks, or replace the sample with a mounted one.
 */
function mayWrite(container: Container, { from, path: asked }: ConfReading): boolean {
  if (from !== 'missing' && (from !== 'image' || !container.mounts.some(({ kind }) => kind === 'file'))) return false;
  return rewritesIn(commandsOfContainer(container)).some(
    ({ isOpaque, isLiteral, names }) =>
      isOpaque || (!isLiteral && names.some((name) => mayName(name, path.posix.basename(asked!)))),
  );
}

/**
 * The mounts that can supply `asked`. A relative path starts in the image's release folder, so other releases' cannot.
 */
function mountsFor({ image, mounts }: Container, asked: string): readonly ContainerMount[] {
  const release = isApacheImageOrMirror(image) && !asked.startsWith('/') ? releaseOfImage(image) : null;
  if (release === null) return mounts;
  return mounts.filter(({ target }) => (/\/rocketmq-(\d+\.\d+\.\d+)\//.exec(target)?.[1] ?? release) === release);
}

/** The configuration from a volume, a mounted file or an inline config; null if nothing is mounted at its path. */
function mountedConf(
  container: Container,
  program: ContainerProgram,
  asked: string | null,
  around: FileAccess,
): ContainerConf | null {
  const mounted = asked === null ? guessed(container, program) : mountSourceOf(mountsFor(container, asked), asked);
  if (mounted === null) return null;
  const { mount, source } = mounted;
  const reading = { from: 'file', path: asked ?? mount.target } as const;
  if (mount.lines !== undefined) {
    const { path: file } = container;
    const pairs = settingsIn(mount.lines);
    const isPartial = hasUnresolvedSettings(mount.lines);
    return { path: file, within: mount.source, line: mount.lines[0]?.line ?? mount.line, reading, pairs, isPartial };
  }
  const meant = path.isAbsolute(source) ? localFilesForPath(source, container.path, around) : [];
  for (const file of mount.kind === 'file' ? [source, ...besides(container, source, around), ...meant] : []) {
    const pairs = around.pairs(file);
    if (pairs !== null) return { path: file, within: null, line: 1, reading, pairs };
  }
  const { path: file, name, line } = container;
  return { path: file, within: name, line, reading: { from: 'absent', path: asked ?? mount.target }, pairs: null };
}

/**
 * Other local paths at which a mount's source may be. Users often copy files without their parent folders, or into one
 * folder with the host name as a prefix.
 */
function besides(container: Container, source: string, around: FileAccess): string[] {
  const folder = path.dirname(container.path);
  const name = path.basename(source);
  const parts = source.split('/').filter((part) => part !== '' && part !== '..');
  const below = path.isAbsolute(source) ? parts.map((_, i) => parts.slice(i).join('/')) : [];
  const renamed = around
    .names(folder)
    .filter((other) => other.endsWith(name) && /[-_.]$/.test(other.slice(0, -name.length)));
  return [...below, name, ...(renamed.length === 1 ? renamed : [])].map((file) => path.join(folder, file));
}

export function confPathOf({ role, conf, withProxy }: Program): string | null {
  if (conf !== null) return conf;
  if (role === 'proxy') return '../conf/rmq-proxy.json';
  return role === 'broker' && withProxy ? '../conf/broker.conf' : null;
}

/** The configuration when nothing is mounted at its path: it comes from the image, is missing, or is unknown. */
function withoutMount(
  container: Container,
  program: ContainerProgram,
  asked: string | null,
): Pick<ContainerConf, 'reading' | 'pairs'> {
  const unknown = { reading: { from: 'unknown', path: asked }, pairs: null } as const;
  if (asked === null || container.isBuilt || !isApacheImageOrMirror(container.image) || /[$`]/.test(asked))
    return unknown;
  if (nameInConfFolder(container.image, asked) === null)
    return { reading: { from: 'missing', path: asked }, pairs: null };
  const { line } = container.command ?? container;
  const pairs = sampleSettings(container.image, asked, line) ?? (program.role === 'proxy' ? [] : null);
  return pairs === null ? unknown : { reading: { from: 'image', path: asked }, pairs };
}

/** For an unknown command, guesses the configuration: a mounted file that a variable names, or else by its name. */
function guessed({ mounts, environment }: Container, { role }: ContainerProgram) {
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
  const asked = path.posix.normalize(inContainer);
  const found = mounts.flatMap((mount) => {
    const target = normalizedPath(mount.target);
    const rest = asked.startsWith('/') ? below(target, asked) : ending(target, asked);
    return rest === null
      ? []
      : [{ mount, source: rest === '' ? mount.source : path.posix.join(mount.source, rest), length: target.length }];
  });
  return found.toSorted((a, b) => b.length - a.length)[0] ?? null;
}

function below(target: string, asked: string): string | null {
  if (asked === target) return '';
  return asked.startsWith(`${target}/`) ? asked.slice(target.length + 1) : null;
}

/**
 * The rest of `asked` below a `target` that ends with its first folders, as `/opt/mq/conf` does for `../conf/b.conf`.
 */
function ending(target: string, asked: string): string | null {
  const parts = asked.replace(/^((\.\.?|\$[^/]*)\/)+/, '').split('/');
  for (let count = parts.length; count > 0; count--)
    if (target.endsWith(`/${parts.slice(0, count).join('/')}`)) return parts.slice(count).join('/');
  return null;
}

export function mayBeSameFile(written: string, asked: string): boolean {
  return (
    written === asked ||
    (path.posix.basename(written) === path.posix.basename(asked) && !(written.startsWith('/') && asked.startsWith('/')))
  );
}
