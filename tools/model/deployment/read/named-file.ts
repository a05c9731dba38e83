import { statSync } from 'node:fs';
import path from 'node:path';
import { lt, valid } from 'semver';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { SetupError } from '../../../base/errors.ts';
import { type PerFileArgument, PerFileArguments } from './assignments.ts';
import { ConfFile, type ConfFileFacts } from '../conf-file.ts';
import { brokerContainerConfFiles } from './contained.ts';
import { hasEmbeddedController } from '../deployment.ts';
import type { Workload } from '../platforms/workload.ts';
import { readBrokerStore, readControllerStore } from '../store/store-facts.ts';
import { type FolderHost, inferHostsFromFolders } from './folder-hosts.ts';
import { isWithinFolder } from '../../../base/paths/real-path.ts';

export const defaultVersion = '5.3.3';

/**
 * The command-line arguments that name the input files and supply facts about them, such as releases and hosts.
 * Relative paths are resolved against `base`.
 */
export interface FileOptions {
  readonly base: string;
  /** Files and folders whose roles are inferred from their names and keys. */
  readonly paths: readonly string[];
  readonly stores: readonly string[];
  readonly controllerStores: readonly string[];
  readonly versions: readonly string[];
  /**
   * The values of `--from`: the releases that run now. If this list is present, even if it is empty, `versions` may be
   * treated as the targets of an upgrade.
   */
  readonly from?: readonly string[];
  readonly hosts: readonly string[];
  readonly hostsByFolder?: boolean;
  /**
   * The absolute path of a folder that Switchlab generated. --hosts-by-folder does not take host names from that
   * folder.
   */
  readonly generated?: string;
}

/** A configuration as it was found, before the options of the command line apply. */
export type DiscoveredConf = Pick<
  ConfFileFacts,
  | 'path'
  | 'role'
  | 'pairs'
  | 'within'
  | 'begins'
  | 'isPartial'
  | 'rewrittenAt'
  | 'addsNoKey'
  | 'isCompletable'
  | 'workload'
  | 'start'
  | 'generatedBy'
  | 'release'
> & {
  readonly host?: string;
};

export function applyFileOptions(request: FileOptions, named: readonly DiscoveredConf[]): ConfFile[] {
  const versions = new PerFileArguments('--version', request.versions, named, { roles: true, all: true });
  const before = new PerFileArguments('--from', request.from ?? [], named, { roles: true, all: true });
  const hosts = new PerFileArguments('--host', request.hosts, named);
  const stores = new PerFileArguments('--store', request.stores, named);
  const controllerStores = new PerFileArguments('--controller-store', request.controllerStores, named);
  const workloads = named.flatMap(({ workload }) => workload ?? []);
  const filesWith = Map.groupBy(workloads, ({ name }) => name);
  const isInSeveral = new Set(
    [...filesWith].flatMap(([name, sameNamed]) =>
      sameNamed.some(({ path: file }) => file !== sameNamed[0]!.path) ? [name] : [],
    ),
  );
  const byFolder = hostsOfFolders(request, named);
  const contained = brokerContainerConfFiles(named);
  return named.map((file) => {
    const { release = null } = file;
    const host = hosts.of(file)?.value ?? file.host ?? containerHost(file.workload ?? null, isInSeveral);
    const target = versionFacts(versions.of(file), release);
    const bare = new ConfFile({
      ...file,
      ...target,
      ...(request.from && (fromFacts(before.of(file), target.versionGiven) ?? impliedFrom(release, target.version))),
      host,
      ...(hosts.of(file) === null && byFolder.get(path.resolve(request.base, file.path))),
      isContained: contained.has(file),
    });
    return new ConfFile({
      ...bare.facts,
      ...storeFacts(request.base, bare, stores.of(file), controllerStores.of(file)),
    });
  });
}

function versionFacts(given: PerFileArgument | null, release: string | null) {
  const version = valid(given?.value ?? release ?? defaultVersion);
  if (version === null) throw new SetupError(`--version ${given!.text}: expected a release such as 5.3.3.`);
  return { version, versionGiven: given !== null || release !== null };
}

/** Parses `--from`. Unless the target of an upgrade is named, the file is checked on the release that it runs on now. */
function fromFacts(given: PerFileArgument | null, hasTarget: boolean): Partial<ConfFileFacts> | null {
  if (given === null) return null;
  const from = valid(given.value);
  if (from === null) throw new SetupError(`--from ${given.text}: expected your current release, such as 4.9.7.`);
  return hasTarget ? { from } : { from, version: from, versionGiven: true };
}

/**
 * Assumes an upgrade from the release that the files name, if `--version` is higher. This is marked as an assumption,
 * because the option may only be correcting a misleading name.
 */
function impliedFrom(release: string | null, version: string): Pick<ConfFileFacts, 'from' | 'isFromAssumed'> {
  const from = valid(release);
  return from !== null && lt(from, version) ? { from, isFromAssumed: true } : {};
}

/**
 * Returns the host name for a server in a container. Each container counts as a separate host, named after the
 * container. Returns null if it uses the host's network.
 */
function containerHost(workload: Workload | null, isInSeveral: ReadonlySet<string>): string | null {
  if (workload === null || workload.onHostNetwork) return null;
  return isInSeveral.has(workload.name) ? `${workload.name} of ${workload.path}` : workload.name;
}

function hostsOfFolders(request: FileOptions, named: readonly DiscoveredConf[]): ReadonlyMap<string, FolderHost> {
  const { hostsByFolder, base, paths, generated } = request;
  if (!hostsByFolder) return new Map();
  const files = named.map((file) => path.resolve(base, file.path));
  return inferHostsFromFolders(
    files.filter((file) => generated === undefined || !isWithinFolder(file, generated)),
    paths.map((relative) => path.resolve(base, relative)),
  );
}

function storeFacts(
  base: string,
  file: ConfFile,
  store: PerFileArgument | null,
  controllerStore: PerFileArgument | null,
) {
  const facts: Partial<Pick<ConfFileFacts, 'store' | 'controllerStore'>>[] = [];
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
  return Object.assign({}, ...facts) as Partial<ConfFileFacts>;
}

function readable<T>(option: string, { text }: PerFileArgument, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    throw new SetupError(`${option} ${text} cannot be read: ${errorText(thrown)}`, { cause: thrown });
  }
}
