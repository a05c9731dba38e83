import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { isWithin } from '../../../base/paths/real-path.ts';
import { remainderOf } from './accounting.ts';
import { clustersOf } from '../clusters.ts';
import { refuseAllDamaged } from './damaged-files.ts';
import { type Role, roles } from '../role.ts';
import { Deployment } from '../deployment.ts';
import { type RequestedFile, filesOf, isTemplateName } from './find-files.ts';
import { isSourceName, readSources } from './read-sources.ts';
import type { FoundConf, LeftOut, Workload } from '../platforms/workload.ts';
import { type Ignored, InputFiles } from './input-files.ts';
import { type FileOptions, type NamedFile, withFacts } from './named-file.ts';
import { foldersAround, withRewrites } from './rewritten.ts';
import { inferRole } from './roles.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { ignoredConfPath, ConfConsumers } from './unread.ts';
import type { ConfFile } from '../conf-file.ts';
import { unfilledTemplates } from './templates.ts';

export { defaultVersion } from './named-file.ts';
import { joinedWithContainers, joinedWithStarts } from './saved-settings.ts';

/** The command-line arguments that describe a deployment. Relative paths start at `base`. */
export interface DeploymentRequest extends FileOptions {
  readonly byRole: Readonly<Partial<Record<Role, readonly string[]>>>;
  readonly probes: readonly string[];
  /** An example command on sample files, suggested when a path does not exist. */
  readonly sample?: string;
  /** A file of Switchlab's own, which may be in a given folder but is no part of the deployment. */
  readonly excluded?: string;
}

export interface DeploymentReading {
  /** All files together. */
  readonly deployment: Deployment;
  /** The same files, split into one deployment per cluster. */
  readonly clusters: readonly Deployment[];
  readonly leftOut: readonly LeftOut[];
  /** The scripts, manifests and other files that were read besides the configurations. Absent for a running cluster. */
  readonly sources?: readonly string[];
  /** The remaining input files. Absent for a running cluster. */
  readonly ignored?: readonly Ignored[];
  /** The templates among `leftOut`. */
  readonly templates?: readonly ConfFile[];
}

/** The files may describe a deployment, but none of them could be read as one. */
export class NothingReadable extends SetupError {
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
    ...filesOf(request, request.paths, null, input),
    ...roles.flatMap((role) => filesOf(request, request.byRole[role] ?? [], role, input)),
  ].filter(({ file }) => isIncluded(file));
  const isNamed = ({ role, inFolder }: RequestedFile) => !inFolder || role !== null;
  const byName = new Set(named.filter(isNamed).map(({ file }) => path.resolve(request.base, file)));
  const sourced = named.filter(({ file, role }) => role === null || isSourceName(file));
  const sources = readSources(request.base, sourced, input);
  const leftOut: LeftOut[] = [...sources.leftOut];
  const alone = named
    .filter((file) => isNamed(file) || !byName.has(path.resolve(request.base, file.file)))
    .filter(({ file }) => !sources.taken.has(path.resolve(request.base, file)))
    .flatMap((file) => readAlone(input, file, leftOut));
  leftOut.push(
    ...input.skipped.map((skipped) =>
      isSourceName(skipped.path) ? { ...skipped, isUnresolved: true as const } : skipped,
    ),
  );
  const known = new Set<string>();
  for (const { path: file } of alone) {
    if (known.has(file)) throw new SetupError(`${file} was given twice.`);
    known.add(file);
  }
  const declared = sources.confs.flatMap(confFacts);
  const all = [...alone, ...declared];
  const rest = remainderOf(
    [...named.map(({ file }) => file), ...input.others.filter(isIncluded)],
    all,
    sources,
    leftOut,
    input,
  );
  leftOut.push(...rest.leftOut);
  const readers = new ConfConsumers(sources, leftOut);
  const folders = new Map(named.map(({ file, asked }) => [file, asked]));
  const isRead = (file: NamedFile) => {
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
    const reasons = leftOut.map(({ path: file, line, why }) => `\n${oneLine(`${file}:${line}: ${why}`)}.`).join('');
    if (reasons !== '') throw new NothingReadable(`Nothing here can be checked:${reasons}`, { leftOut, templates });
    const paths = [...new Set(request.paths)].join(', ');
    const empty = `${paths}: nothing there configures or runs a NameServer, a controller or a broker.`;
    const answer = paths === '' ? 'No configuration file was given. Specify files or a folder.' : empty;
    throw new SetupError(`${answer} --help has examples.`);
  }
  if (sources.workloads.length === 0) refuseAllDamaged(files);
  const rewritten = withRewrites(files, [...sources.scripts, ...rest.scripts]);
  const found = joinedWithStarts(
    { files: rewritten, workloads: sources.workloads, leftOut, hosts: request.hosts },
    sources.starts ?? [],
  );
  const joined = joinedWithContainers(found);
  const unresolved = joined.leftOut.filter(({ isUnresolved }) => isUnresolved);
  const marked = withCompletable(joined.files, unresolved);
  const deployment = new Deployment(
    withFacts({ ...request, hosts: joined.hosts }, withReleaseOfMounts(marked, unresolved, request.base)),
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

/** Marks the files whose own start command is unresolved, or that an unresolved command near them may read. */
function withCompletable(files: readonly NamedFile[], unresolved: readonly LeftOut[]): readonly NamedFile[] {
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
        ? foldersAround(file.path).some((folder) => scopes.get(file.role)!.has(folder))
        : places.has(`${reader.path}:${reader.line}`);
    return isCompletable ? { ...file, isCompletable } : file;
  });
}

/**
 * For each unresolved item, the innermost folder that contains it and one of `files` that no known command reads. With
 * a folder for each host, a script of one host thus leaves the files of the others certain.
 */
function foldersConcerned(unresolved: readonly LeftOut[], files: readonly NamedFile[]): Set<string> {
  const unread = files.filter((file) => (file.start ?? file.workload) == null);
  const folders = new Set(unread.flatMap((file) => foldersAround(file.path)));
  return new Set(unresolved.flatMap((item) => foldersAround(item.path).find((folder) => folders.has(folder)) ?? []));
}

/**
 * Gives a file that no known process reads the release of the unread containers that mount it, if they have the same
 * one.
 */
function withReleaseOfMounts(files: readonly NamedFile[], unresolved: readonly LeftOut[], base: string): NamedFile[] {
  const containers = unresolved.flatMap(({ container }) => container ?? []);
  return files.map((file) => {
    if (file.release != null || file.workload != null) return file;
    const mounts = (source: string) => isWithin(path.resolve(base, file.path), path.resolve(base, source));
    const releases = new Set(containers.flatMap(({ sources, release }) => (sources.some(mounts) ? [release] : [])));
    return releases.size === 1 ? { ...file, release: [...releases][0] } : file;
  });
}

function clustersIn(deployment: Deployment): Deployment[] {
  const clusters = clustersOf(deployment.files);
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
function readAlone(input: InputFiles, { file, role, inFolder }: RequestedFile, leftOut: LeftOut[]): NamedFile[] {
  const pairs = role === null && isSourceName(path.basename(file)) ? null : input.settings(file, role === 'proxy');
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
function confFacts({ line, version, ...conf }: FoundConf): NamedFile[] {
  const keys = conf.pairs.map(({ key }) => key);
  const role = conf.role ?? inferRole(conf.within ?? conf.path, keys);
  return role === null ? [] : [{ ...conf, role, begins: line, release: version }];
}

function withIgnored(file: NamedFile, all: readonly NamedFile[]): NamedFile {
  const { start } = file;
  if (start?.reads !== 'nothing') return file;
  const ignored = ignoredConfPath(start, all);
  return ignored === undefined ? file : { ...file, start: { ...start, ignored } };
}
