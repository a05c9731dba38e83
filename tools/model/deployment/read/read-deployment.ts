import { statSync } from 'node:fs';
import path from 'node:path';
import { valid } from 'semver';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import { inputLimits } from '../../../base/input/input-limits.ts';
import { type Assignment, Assignments } from './assignments.ts';
import { clustersOf } from '../clusters.ts';
import { ConfFile, type ConfFacts } from '../conf-file.ts';
import { containedFiles } from './contained.ts';
import { refuseAllDamaged } from './damaged-files.ts';
import { type Role, roles } from '../role.ts';
import { Deployment, hasEmbeddedController } from '../deployment.ts';
import { type RequestedFile, filesOf, isTemplateName } from './find-files.ts';
import { isSourceName, readSources } from './read-sources.ts';
import type { FoundConf, LeftOut, Workload } from '../platforms/workload.ts';
import { InputFiles } from './input-files.ts';
import { inferRole } from './roles.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { readBrokerStore, readControllerStore } from '../store/store-facts.ts';
import { confIgnoredBy, ConfConsumers } from './unread.ts';

/** The command-line arguments that describe a deployment. Relative paths start at `base`. */
export interface DeploymentRequest {
  readonly base: string;
  /** Files and folders whose roles are inferred from their names and keys. */
  readonly paths: readonly string[];
  readonly byRole: Readonly<Partial<Record<Role, readonly string[]>>>;
  readonly stores: readonly string[];
  readonly controllerStores: readonly string[];
  readonly versions: readonly string[];
  /** The current releases, if `versions` are the targets of an upgrade. */
  readonly from?: readonly string[];
  readonly hosts: readonly string[];
  readonly hostsByFolder: boolean;
  readonly probes: readonly string[];
  /** An example command on sample files, suggested when a path does not exist. */
  readonly sample?: string;
}

export interface DeploymentReading {
  /** All files together. */
  readonly deployment: Deployment;
  /** The same files, split into one deployment per cluster. */
  readonly clusters: readonly Deployment[];
  readonly leftOut: readonly LeftOut[];
}

/** The files may describe a deployment, but none of them could be read as one. */
export class NothingReadable extends SetupError {}

export const defaultVersion = '5.3.3';

const defaults: Omit<DeploymentRequest, 'base'> = {
  paths: [],
  byRole: {},
  stores: [],
  controllerStores: [],
  versions: [],
  hosts: [],
  hostsByFolder: false,
  probes: [],
};

/** Reads all requested files without modifying anything. Throws `SetupError` that names the offending argument. */
export function readDeployment(
  options: Pick<DeploymentRequest, 'base'> & Partial<DeploymentRequest>,
): DeploymentReading {
  const request: DeploymentRequest = { ...defaults, ...options };
  const input = new InputFiles(request.base);
  const named = [
    ...filesOf(request, request.paths, null, input),
    ...roles.flatMap((role) => filesOf(request, request.byRole[role] ?? [], role, input)),
  ];
  const isNamed = ({ role, inFolder }: RequestedFile) => !inFolder || role !== null;
  const byName = new Set(named.filter(isNamed).map(({ file }) => path.resolve(request.base, file)));
  const sourced = named.filter(({ file, role }) => role === null || isSourceName(file));
  const sources = readSources(request.base, sourced, input);
  const leftOut: LeftOut[] = [...sources.leftOut];
  const alone = named
    .filter((one) => isNamed(one) || !byName.has(path.resolve(request.base, one.file)))
    .filter(({ file }) => !sources.taken.has(path.resolve(request.base, file)))
    .flatMap((file) => readAlone(input, file, leftOut));
  leftOut.push(...input.skipped);
  const known = new Set<string>();
  for (const { path: file } of alone) {
    if (known.has(file)) throw new SetupError(`${file} was given twice.`);
    known.add(file);
  }
  const readers = new ConfConsumers(sources);
  const folders = new Map(named.map(({ file, asked }) => [file, asked]));
  const isRead = (file: NamedFile) => {
    const why = readers.whyUnread(file, folders.get(file.path)!);
    if (why !== null) leftOut.push({ path: file.path, line: file.begins ?? 1, why });
    return why === null;
  };
  const declared = sources.confs.flatMap(confFacts);
  const files = [
    ...alone.filter((file) => byName.has(path.resolve(request.base, file.path)) || isRead(file)),
    ...declared.map((file) => withIgnored(file, [...alone, ...declared])),
  ].filter(({ path: file, begins = 1, pairs }) => {
    if (pairs.length <= inputLimits.settings) return true;
    leftOut.push({ path: file, line: begins, why: `it has more than the limit of ${inputLimits.settings} settings` });
    return false;
  });
  if (files.length === 0 && sources.workloads.length === 0) {
    const reasons = leftOut.map(({ path: file, line, why }) => `\n${oneLine(`${file}:${line}: ${why}`)}.`).join('');
    if (reasons !== '') throw new NothingReadable(`Nothing here can be checked:${reasons}`);
    const paths = [...new Set(request.paths)].join(', ');
    const empty = `${paths}: nothing there configures or runs a NameServer, a controller or a broker.`;
    const answer = paths === '' ? 'No configuration file was given. Specify files or a folder.' : empty;
    throw new SetupError(`${answer} --help has examples.`);
  }
  if (sources.workloads.length === 0) refuseAllDamaged(files);
  const deployment = new Deployment(
    withFacts(request, files),
    request.probes,
    sources.workloads,
    sources.auxiliaryFiles,
  );
  return { deployment, clusters: clustersIn(deployment), leftOut };
}

function clustersIn({ files, probes, workloads, auxiliaryFiles }: Deployment): Deployment[] {
  const clusters = clustersOf(files);
  if (clusters.length < 2) return [new Deployment(files, probes, workloads, auxiliaryFiles)];
  const clusterOf = new Map(
    clusters.flatMap((own, i) =>
      own.flatMap(({ facts }) => (facts.workload ? [[networkOf(facts.workload), i] as const] : [])),
    ),
  );
  const containers = Map.groupBy(workloads, (workload) => clusterOf.get(networkOf(workload)) ?? 0);
  return clusters.map((own, i) => new Deployment(own, probes, containers.get(i) ?? [], auxiliaryFiles));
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
    leftOut.push({ path: file, line: 1, why });
    return [];
  }
  const declared = role ?? inferRole(file, keys);
  if (inFolder && isTemplateName(file)) {
    const why = 'it is a template: pass the files that it generates';
    if (declared !== null) leftOut.push({ path: file, line: 1, why });
    return [];
  }
  if (declared !== null) return [{ path: file, role: declared, pairs }];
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
  const ignored = confIgnoredBy(start, all);
  return ignored === undefined ? file : { ...file, start: { ...start, ignored } };
}

type NamedFile = Pick<
  ConfFacts,
  'path' | 'role' | 'pairs' | 'within' | 'begins' | 'isPartial' | 'workload' | 'start'
> & {
  /** The release according to the container's image. */
  readonly release?: string | null;
  readonly host?: string;
};

function withFacts(request: DeploymentRequest, named: readonly NamedFile[]): ConfFile[] {
  const versions = new Assignments('--version', request.versions, named, { roles: true, all: true });
  const before = new Assignments('--from', request.from ?? [], named, { roles: true, all: true });
  const hosts = new Assignments('--host', request.hosts, named);
  const stores = new Assignments('--store', request.stores, named);
  const controllerStores = new Assignments('--controller-store', request.controllerStores, named);
  const workloads = named.flatMap(({ workload }) => workload ?? []);
  const filesWith = Map.groupBy(workloads, ({ name }) => name);
  const isInSeveral = new Set(
    [...filesWith].flatMap(([name, own]) => (own.some(({ path: file }) => file !== own[0]!.path) ? [name] : [])),
  );
  const contained = containedFiles(named);
  return named.map((file) => {
    const { release = null, ...facts } = file;
    const host =
      hostOf(request, hosts.of(file), file) ?? file.host ?? containerHost(file.workload ?? null, isInSeveral);
    const bare = new ConfFile({
      ...facts,
      ...versionFacts(versions.of(file), release),
      ...fromFacts(before.of(file)),
      host,
      isContained: contained.has(file),
    });
    return new ConfFile({
      ...bare.facts,
      ...storeFacts(request.base, bare, stores.of(file), controllerStores.of(file)),
    });
  });
}

function versionFacts(given: Assignment | null, release: string | null) {
  const version = valid(given?.value ?? release ?? defaultVersion);
  if (version === null) throw new SetupError(`--version ${given!.text}: expected a release such as 5.3.3.`);
  return { version, versionGiven: given !== null || release !== null };
}

/** The facts from `--from`. Asking about an upgrade makes findings about the target release relevant. */
function fromFacts(given: Assignment | null): Partial<Pick<ConfFacts, 'from' | 'versionGiven'>> {
  if (given === null) return {};
  const from = valid(given.value);
  if (from === null) throw new SetupError(`--from ${given.text}: expected your current release, such as 4.9.7.`);
  return { from, versionGiven: true };
}

/** A container counts as a host of its own, named after the container, unless it uses the host's network. */
function containerHost(workload: Workload | null, isInSeveral: ReadonlySet<string>): string | null {
  if (workload === null || workload.onHostNetwork) return null;
  return isInSeveral.has(workload.name) ? `${workload.name} of ${workload.path}` : workload.name;
}

function hostOf({ hostsByFolder, base }: DeploymentRequest, given: Assignment | null, file: NamedFile): string | null {
  if (given !== null) return given.value;
  return hostsByFolder ? path.basename(path.dirname(path.resolve(base, file.path))) : null;
}

function storeFacts(base: string, file: ConfFile, store: Assignment | null, controllerStore: Assignment | null) {
  const facts: Partial<Pick<ConfFacts, 'store' | 'controllerStore'>>[] = [];
  if (store !== null) {
    if (file.role !== 'broker') throw new SetupError(`--store ${store.text}: ${file.path} configures a ${file.role}.`);
    const folder = path.resolve(base, store.value);
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
      throw new SetupError(`--store ${store.text}: ${folder} is not a folder.`);
    }
    const places = {
      root: file.text('storePathRootDir'),
      identity: file.text('storePathBrokerIdentity'),
      epochs: file.text('storePathEpochFile'),
      log: file.text('storePathCommitLog'),
    };
    facts.push({ store: { ...readable('--store', store, () => readBrokerStore(folder, places)), path: store.value } });
  }
  if (controllerStore !== null) {
    if (file.role !== 'controller' && !hasEmbeddedController(file)) {
      throw new SetupError(`--controller-store ${controllerStore.text}: ${file.path} runs no controller.`);
    }
    const folder = path.resolve(base, controllerStore.value);
    const read = readable('--controller-store', controllerStore, () => readControllerStore(folder));
    facts.push({ controllerStore: { ...read, path: controllerStore.value } });
  }
  return Object.assign({}, ...facts) as Partial<ConfFacts>;
}

function readable<T>(option: string, { text }: Assignment, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    throw new SetupError(`${option} ${text} cannot be read: ${errorText(thrown)}`, { cause: thrown });
  }
}
