import path from 'node:path';
import { utf16ByteOrderMarkPattern } from '../../../base/input/byte-order-marks.ts';
import { SetupError } from '../../../base/errors.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { isWithinFolder } from '../../../base/paths/real-path.ts';
import { classifyRemainingFiles } from './accounting.ts';
import { splitIntoClusters } from '../clusters.ts';
import { throwIfAllUnparsable } from './damaged-files.ts';
import { type Role, roles } from '../role.ts';
import { Deployment } from '../deployment.ts';
import { type RequestedFile, expandInputPaths, isTemplateName } from './find-files.ts';
import { mayBeDeploymentFileName, readDeploymentFiles } from './read-sources.ts';
import type { FoundConf, UncheckedInput, Workload } from '../platforms/workload.ts';
import { type IgnoredInput, InputFiles } from './input-files.ts';
import { type FileOptions, type DiscoveredConf, applyFileOptions } from './named-file.ts';
import { enclosingFolders, markRewrittenConfs } from './rewritten.ts';
import { inferRole } from './roles.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { ignoredConfPath, UnusedConfDetector } from './unread.ts';
import type { ConfFile } from '../conf-file.ts';
import { unfilledTemplates } from './templates.ts';

export { defaultVersion } from './named-file.ts';
import { attachContainersToSavedFiles, attachStartsToSavedFiles } from './saved-settings.ts';

/** The command-line arguments that describe a deployment. Relative paths start at `base`. */
export interface DeploymentRequest extends FileOptions {
  readonly byRole: Readonly<Partial<Record<Role, readonly string[]>>>;
  readonly probes: readonly string[];
  /** An example command on sample files, suggested when a path does not exist. */
  readonly sample?: string;
  /**
   * A file that belongs to Switchlab. It may be in one of the given folders, but is not read as part of the deployment.
   */
  readonly excluded?: string;
}

export interface DeploymentReading {
  /** A single deployment that contains all of the files. */
  readonly deployment: Deployment;
  /** The same files, split into one deployment per cluster. */
  readonly clusters: readonly Deployment[];
  readonly leftOut: readonly UncheckedInput[];
  /** The scripts, manifests and other files that were read besides the configurations. Absent for a running cluster. */
  readonly sources?: readonly string[];
  /** The input files that were ignored as irrelevant. Absent for a running cluster. */
  readonly ignored?: readonly IgnoredInput[];
  /** The unfilled configuration templates among the files in `leftOut`. */
  readonly templates?: readonly ConfFile[];
}

/** Thrown when the input files may describe a deployment, but none of them could be read as one. */
export class NoReadableDeploymentError extends SetupError {
  readonly reading: DeploymentReading;

  constructor(message: string, unread: Pick<DeploymentReading, 'leftOut' | 'templates'>) {
    super(message);
    this.reading = { deployment: new Deployment([]), clusters: [], ...unread };
  }
}

const defaults: Omit<DeploymentRequest, 'base'> = {
  paths: [],
  byRole: {},
  stores: [],
  controllerStores: [],
  versions: [],
  hosts: [],
  probes: [],
};

/** Reads all requested files without modifying anything. Throws `SetupError` that names the offending argument. */
export function readDeployment(
  options: Pick<DeploymentRequest, 'base'> & Partial<DeploymentRequest>,
): DeploymentReading {
  const request: DeploymentRequest = { ...defaults, ...options };
  const input = new InputFiles(request.base);
  const isIncluded = (file: string) =>
    request.excluded === undefined || path.resolve(request.base, file) !== path.resolve(request.base, request.excluded);
  const named = [
    ...expandInputPaths(request, request.paths, null, input),
    ...roles.flatMap((role) => expandInputPaths(request, request.byRole[role] ?? [], role, input)),
  ].filter(({ file }) => isIncluded(file));
  const isNamed = ({ role, inFolder }: RequestedFile) => !inFolder || role !== null;
  const byName = new Set(named.filter(isNamed).map(({ file }) => path.resolve(request.base, file)));
  const sourced = named.filter(({ file, role }) => role === null || mayBeDeploymentFileName(file));
  const sources = readDeploymentFiles(request.base, sourced, input);
  const leftOut: UncheckedInput[] = [...sources.leftOut];
  const alone = named
    .filter((file) => isNamed(file) || !byName.has(path.resolve(request.base, file.file)))
    .filter(({ file }) => !sources.taken.has(path.resolve(request.base, file)))
    .flatMap((file) => readStandaloneConf(input, file, leftOut));
  leftOut.push(
    ...input.skipped.map((skipped) =>
      mayBeDeploymentFileName(skipped.path) ? { ...skipped, isUnresolved: true as const } : skipped,
    ),
  );
  const known = new Set<string>();
  for (const { path: file } of alone) {
    if (known.has(file)) throw new SetupError(`${file} was given twice.`);
    known.add(file);
  }
  const declared = sources.confs.flatMap(confFacts);
  const all = [...alone, ...declared];
  const rest = classifyRemainingFiles(
    [...named.map(({ file }) => file), ...input.others.filter(isIncluded)],
    all,
    sources,
    leftOut,
    input,
  );
  leftOut.push(...rest.leftOut);
  const readers = new UnusedConfDetector(sources, leftOut);
  const folders = new Map(named.map(({ file, asked }) => [file, asked]));
  const isRead = (file: DiscoveredConf) => {
    const why = readers.whyUnread(file, folders.get(file.path)!);
    if (why !== null) leftOut.push({ path: file.path, line: file.begins ?? 1, why });
    return why === null;
  };
  const files = [
    ...alone.filter((file) => byName.has(path.resolve(request.base, file.path)) || isRead(file)),
    ...declared.map((file) => withIgnored(file, all)),
  ].filter(({ path: file, begins = 1, pairs }) => {
    if (pairs.length <= inputLimits.settings) return true;
    leftOut.push({ path: file, line: begins, why: `it has more than the limit of ${inputLimits.settings} settings` });
    return false;
  });
  const templates = unfilledTemplates(leftOut, input, request.versions);
  if (files.length === 0 && sources.workloads.length === 0) {
    const reasons = leftOut
      .map(({ path: file, line, why }) => `\n${toPrintableLine(`${file}:${line}: ${why}`)}.`)
      .join('');
    if (reasons !== '')
      throw new NoReadableDeploymentError(`Nothing here can be checked:${reasons}`, { leftOut, templates });
    const paths = [...new Set(request.paths)].join(', ');
    const empty = `${paths}: nothing there configures or runs a NameServer, a controller or a broker.`;
    const answer = paths === '' ? 'No configuration file was given. Specify files or a folder.' : empty;
    throw new SetupError(`${answer} --help has examples.`);
  }
  if (sources.workloads.length === 0) throwIfAllUnparsable(files);
  const rewritten = markRewrittenConfs(files, [...sources.scripts, ...rest.scripts]);
  const found = attachStartsToSavedFiles(
    { files: rewritten, workloads: sources.workloads, leftOut, hosts: request.hosts },
    sources.starts ?? [],
  );
  const joined = attachContainersToSavedFiles(found);
  const unresolved = joined.leftOut.filter(({ isUnresolved }) => isUnresolved);
  const marked = withCompletable(joined.files, unresolved);
  const deployment = new Deployment(
    applyFileOptions({ ...request, hosts: joined.hosts }, withReleaseOfMounts(marked, unresolved, request.base)),
    request.probes,
    joined.workloads,
    sources.auxiliaryFiles,
    null,
    [],
    unresolved,
  );
  return {
    deployment,
    clusters: clustersIn(deployment),
    leftOut: joined.leftOut,
    sources: rest.sources,
    ignored: rest.ignored,
    templates,
  };
}

/**
 * Sets `isCompletable` on each file whose start command is unresolved, or that an unresolved command nearby may read.
 */
function withCompletable(
  files: readonly DiscoveredConf[],
  unresolved: readonly UncheckedInput[],
): readonly DiscoveredConf[] {
  if (unresolved.length === 0) return files;
  const places = new Set(unresolved.map(({ path: file, line }) => `${file}:${line}`));
  const byRole = Map.groupBy(files, ({ role }) => role);
  const scopes = new Map(
    [...byRole].map(([role, roleFiles]) => [role, foldersConcerned(unresolved, roleFiles)] as const),
  );
  return files.map((file) => {
    const reader = file.start ?? file.workload;
    const isCompletable =
      reader == null
        ? enclosingFolders(file.path).some((folder) => scopes.get(file.role)!.has(folder))
        : places.has(`${reader.path}:${reader.line}`);
    return isCompletable ? { ...file, isCompletable } : file;
  });
}

/**
 * Returns the folders that the unresolved commands may affect. For each command, that is the innermost folder
 * containing both the command and a file that no known command reads. So if each host has its own folder, one host's
 * script does not make the other hosts' files uncertain.
 */
function foldersConcerned(unresolved: readonly UncheckedInput[], files: readonly DiscoveredConf[]): Set<string> {
  const unread = files.filter((file) => (file.start ?? file.workload) == null);
  const folders = new Set(unread.flatMap((file) => enclosingFolders(file.path)));
  return new Set(unresolved.flatMap((item) => enclosingFolders(item.path).find((folder) => folders.has(folder)) ?? []));
}

/**
 * Infers the release of each file that no known process reads from the unrecognized containers that mount it, provided
 * that they all have the same release.
 */
function withReleaseOfMounts(
  files: readonly DiscoveredConf[],
  unresolved: readonly UncheckedInput[],
  base: string,
): DiscoveredConf[] {
  const containers = unresolved.flatMap(({ container }) => container ?? []);
  return files.map((file) => {
    if (file.release != null || file.workload != null) return file;
    const mounts = (source: string) => isWithinFolder(path.resolve(base, file.path), path.resolve(base, source));
    const releases = new Set(containers.flatMap(({ sources, release }) => (sources.some(mounts) ? [release] : [])));
    return releases.size === 1 ? { ...file, release: [...releases][0] } : file;
  });
}

function clustersIn(deployment: Deployment): Deployment[] {
  const clusters = splitIntoClusters(deployment.files);
  if (clusters.length < 2) return [deployment];
  const clusterOf = new Map(
    clusters.flatMap((cluster, i) =>
      cluster.flatMap(({ facts }) => (facts.workload ? [[networkOf(facts.workload), i] as const] : [])),
    ),
  );
  const containers = Map.groupBy(deployment.workloads, (workload) => clusterOf.get(networkOf(workload)) ?? 0);
  return clusters.map((cluster, i) => deployment.with(cluster, containers.get(i) ?? []));
}

const networkOf = ({ network, path: file }: Workload) => network ?? file;

/** Reads a standalone configuration file. Skips any other file found in a folder, and rejects one named explicitly. */
function readStandaloneConf(
  input: InputFiles,
  { file, role, inFolder }: RequestedFile,
  leftOut: UncheckedInput[],
): DiscoveredConf[] {
  const pairs =
    role === null && mayBeDeploymentFileName(path.basename(file)) ? null : input.settings(file, role === 'proxy');
  if (pairs === null) {
    if (inFolder) return [];
    const why = input.whySkipped(file) ?? 'nothing in it configures or runs a NameServer, a controller or a broker';
    throw new SetupError(`${file}: ${why}.`);
  }
  const keys = pairs.map(({ key }) => key);
  if (role === null && !inFolder && isDeploymentYaml(keys))
    throw new SetupError(`${file} is a manifest or a Compose file: save it under a name that ends with .yaml.`);
  if (role === null && keys.some((key) => /^\[(Unit\]|Service\]|Install\]|program$)/.test(key))) {
    const why = 'it belongs to systemd or a supervisor, and contains no RocketMQ configuration';
    if (!inFolder) throw new SetupError(`${file}: ${why}.`);
    leftOut.push({ path: file, line: 1, why, isUnresolved: true });
    return [];
  }
  const declared = role ?? inferRole(file, keys);
  if (inFolder && isTemplateName(file)) {
    const why = 'it is a template: pass the files that it generates';
    if (declared !== null) leftOut.push({ path: file, line: 1, why, isUnresolved: true });
    return [];
  }
  if (declared !== null) return [{ path: file, role: declared, pairs, release: input.savedRelease(file) }];
  if (utf16ByteOrderMarkPattern.test(keys[0] ?? '')) {
    const why = 'it is in UTF-16, so RocketMQ reads none of its keys: save it as UTF-8';
    if (!inFolder) throw new SetupError(`${file}: ${why}.`);
    leftOut.push({ path: file, line: 1, why });
    return [];
  }
  if (!inFolder)
    throw new SetupError(
      `${file}: cannot tell whether this configures a NameServer, a controller or a broker. Pass it with --namesrv, --controller or --broker.`,
    );
  const why = 'cannot tell whether it configures a NameServer, a controller or a broker';
  leftOut.push({ path: file, line: 1, why });
  return [];
}

/** Whether these are the keys that a manifest or Compose file yields when it is read as a properties file. */
function isDeploymentYaml(keys: readonly string[]): boolean {
  return (
    (keys.includes('apiVersion') && keys.includes('kind')) || (keys.includes('services') && keys.includes('image'))
  );
}

/** Converts an embedded configuration; returns nothing if it belongs to another program. */
function confFacts({ line, version, ...conf }: FoundConf): DiscoveredConf[] {
  const keys = conf.pairs.map(({ key }) => key);
  const role = conf.role ?? inferRole(conf.within ?? conf.path, keys);
  return role === null ? [] : [{ ...conf, role, begins: line, release: version }];
}

function withIgnored(file: DiscoveredConf, all: readonly DiscoveredConf[]): DiscoveredConf {
  const { start } = file;
  if (start?.reads !== 'nothing') return file;
  const ignored = ignoredConfPath(start, all);
  return ignored === undefined ? file : { ...file, start: { ...start, ignored } };
}
