// Combines two sources for deployments in which a script or template generates the configurations. Each server's
// settings come from a file saved by `doctor --live --save`, and its start command comes from the manifest, Compose
// file, script or systemd unit.
import path from 'node:path';
import { ConfFile } from '../conf-file.ts';
import type { FileLocation, UncheckedInput, LocatedSetting, StartCommand, Workload } from '../platforms/workload.ts';
import { PerFileArguments } from './assignments.ts';
import { type ContainerInstance, isFileNamedAfterContainer, matchContainers } from './container-matches.ts';
import { defaultVersion, type DiscoveredConf } from './named-file.ts';
import { releaseOfImage } from '../platforms/image.ts';
import { isIpAddress } from '../host.ts';
import { ownAddressKeys } from '../assumed-keys.ts';

interface Found {
  readonly files: readonly DiscoveredConf[];
  readonly workloads: readonly Workload[];
  readonly leftOut: readonly UncheckedInput[];
  /** The arguments of --host, except those already used to assign a file to its container. */
  readonly hosts: readonly string[];
}

const isStandalone = ({ workload, start, within, role }: DiscoveredConf) =>
  (workload ?? start ?? within) == null && role !== 'proxy';
const isAt = (first: FileLocation, second: FileLocation) => first.path === second.path && first.line === second.line;

/**
 * Returns the files that `doctor --live --save` wrote. Such a file normally names its release. If the server reported
 * no release, the file is recognized by its name and folder.
 */
function savedAmong(files: readonly DiscoveredConf[]): Set<DiscoveredConf> {
  const alone = files.filter(isStandalone);
  const folders = new Set(alone.flatMap((file) => (file.release == null ? [] : path.dirname(file.path))));
  const isBeside = ({ path: file, role }: DiscoveredConf) =>
    role !== 'broker' && folders.has(path.dirname(file)) && path.basename(file).startsWith(`${role}-`);
  return new Set(alone.filter((file) => file.release != null || isBeside(file)));
}

/**
 * Attaches a start command to the saved files of a role, if it is the only start command for that role and the file
 * that it names is missing. Every host is assumed to have a copy of that command.
 */
export function attachStartsToSavedFiles(found: Found, starts: readonly StartCommand[]): Found {
  const saved = savedAmong(found.files);
  const used = [...Map.groupBy(saved, ({ role }) => role)].flatMap(([role, roleFiles]) => {
    const [start, other] = starts.filter((candidate) => candidate.role === role);
    const hosts = roleFiles.map((file) => file.pairs.find(({ key }) => key === 'brokerIP1')?.value ?? file.path);
    const isOnly = other === undefined && found.workloads.every((workload) => workload.role !== role);
    return start?.reads === 'absent' && isOnly && new Set(hosts).size === roleFiles.length
      ? [{ ...start, reads: 'file' as const }]
      : [];
  });
  const withStart = (file: DiscoveredConf) => {
    const start = saved.has(file) ? used.find(({ role }) => role === file.role) : undefined;
    return start === undefined ? file : { ...file, start };
  };
  const leftOut = found.leftOut.filter((item) => !used.some((start) => isAt(item, start)));
  return { ...found, files: found.files.map(withStart), leftOut };
}

/**
 * Replaces a workload's generated configuration with saved files, if each of its containers has a saved file. A copy of
 * the generated file that is named after its pod also counts as a saved file.
 */
export function attachContainersToSavedFiles(found: Found): Found {
  const instances = instancesOf(found);
  const generated = instances.filter(isGenerated);
  if (generated.length === 0) return found;
  const given = new PerFileArguments('--host', found.hosts, found.files);
  const saved = savedFor(generated, found.files, given);
  if (saved.size === 0) return found;
  const matches = matchContainers([...saved.keys()], instances);
  let result = found;
  for (const [workload, workloadInstances] of Map.groupBy(instances, (instance) => instance.workload)) {
    const ofRole = [...saved].filter(([file]) => file.role === workload.role).map(([, file]) => file);
    const matched = workloadInstances.flatMap((instance) => saved.get(matches.get(instance)!) ?? []);
    if (matched.length === workloadInstances.length) result = joined(result, workloadInstances, matched);
    else if (areInterchangeable(ofRole, workloadInstances, instances))
      result = joined(result, [{ ...workloadInstances[0]!, name: workload.name }], ofRole);
    else if (ofRole.length > 0)
      result = withUnmatched(
        result,
        workloadInstances.filter((instance) => !matches.has(instance)),
      );
  }
  const used = new Set(found.files.filter((file) => !result.files.includes(file)).map((file) => given.of(file)?.text));
  return { ...result, hosts: found.hosts.filter((text) => !used.has(text)) };
}

function instancesOf({ files, workloads }: Found): ContainerInstance[] {
  const declared = new Map(files.map((file) => [file.workload, file]));
  return workloads.flatMap((workload) => {
    const { kind, role, name, replicas, pods } = workload;
    if (kind === 'operator' || role === 'proxy') return [];
    const first = Math.max(0, pods?.names.indexOf(name) ?? 0);
    const podNames = pods?.names.slice(first, first + replicas) ?? [];
    const names = podNames.length === 0 && (replicas === 1 || role === 'namesrv') ? [name] : podNames;
    return names.map((name) => ({ name: name, workload, declared: declared.get(workload) }));
  });
}

function isGenerated({ declared }: ContainerInstance): boolean {
  return (
    declared === undefined ||
    declared.isPartial === true ||
    declared.rewrittenAt !== undefined ||
    declared.pairs.some(({ isUnresolved }) => isUnresolved)
  );
}

function savedFor(
  generated: readonly ContainerInstance[],
  files: readonly DiscoveredConf[],
  given: PerFileArguments,
): Map<ConfFile, DiscoveredConf> {
  const saved = savedAmong(files);
  const pods = generated.filter(({ name, workload }) => workload.pods?.names.includes(name));
  return new Map(
    files.filter(isStandalone).flatMap((file) => {
      const host = given.of(file)?.value ?? null;
      const conf = new ConfFile({ ...file, host, version: file.release ?? defaultVersion, versionGiven: false });
      return saved.has(file) || pods.some((pod) => isFileNamedAfterContainer(conf, pod)) ? [[conf, file] as const] : [];
    }),
  );
}

/**
 * Whether the saved files are of NameServers that need not be matched to individual containers: all have equal
 * settings, and a single workload can run them all.
 */
function areInterchangeable(
  files: readonly DiscoveredConf[],
  workloadInstances: readonly ContainerInstance[],
  all: readonly ContainerInstance[],
): boolean {
  const { workload } = workloadInstances[0]!;
  const settings = new Set(
    files.map(({ pairs }) =>
      pairs
        .map(({ key, value }) => `${key}=${value}`)
        .sort()
        .join('\n'),
    ),
  );
  const isOnly = all.every((instance) => instance.workload === workload || instance.workload.role !== 'namesrv');
  return workload.role === 'namesrv' && isOnly && settings.size === 1 && files.length <= workload.replicas;
}

/**
 * Replaces the generated configuration of one workload with the saved files of its containers.
 * @param saved the file of each instance, followed by any further files that describe the same servers
 */
function joined(
  { files, workloads, leftOut, hosts }: Found,
  instances: readonly ContainerInstance[],
  saved: readonly DiscoveredConf[],
): Found {
  const { workload, declared } = instances[0]!;
  const containerFiles = isGenerated(instances[0]!)
    ? instances.map((instance, i) => inContainer(saved[i]!, instance, instances.length > 1))
    : [];
  const why = `${workload.path}:${workload.line} describes the same server`;
  const repeated = saved.slice(containerFiles.length).map((file) => ({ path: file.path, line: 1, why }));
  const others = files.filter((file) => !saved.includes(file));
  if (containerFiles.length === 0) return { hosts, files: others, workloads, leftOut: [...leftOut, ...repeated] };
  // Drop a ConfigMap entry that only a script reads: it is the template of the generated file, not the configuration of
  // another server.
  const isSource = (file: DiscoveredConf) =>
    file === declared ||
    (file.role === workload.role &&
      file.workload === null &&
      file.within != null &&
      file.rewrittenAt !== undefined &&
      file.start === undefined);
  return {
    hosts,
    files: [...others.filter((file) => !isSource(file)), ...containerFiles],
    workloads: workloads.flatMap((candidate) =>
      candidate === workload ? containerFiles.map((file) => file.workload!) : candidate,
    ),
    leftOut: [...leftOut.filter((item) => !isAt(item, workload)), ...repeated],
  };
}

function inContainer(
  file: DiscoveredConf,
  { name, workload, declared }: ContainerInstance,
  isOneOfSeveral: boolean,
): DiscoveredConf {
  // Drop the container's own IP address, which a broker reports by default. That address changes with each restart, so
  // the upgrade steps must use the container's name.
  const isOwnAddress = ({ key, value }: LocatedSetting) =>
    ownAddressKeys.has(key) &&
    isIpAddress(value) &&
    !workload.onHostNetwork &&
    workload.ports.length === 0 &&
    declared?.pairs.some((pair) => pair.key === key && pair.value.trim() === value) !== true;
  const { path: source, line } = workload.command ?? workload;
  return {
    ...file,
    pairs: file.pairs.filter((pair) => !isOwnAddress(pair)),
    release: file.release ?? releaseOfImage((workload.pods ?? workload.docker)!.image),
    workload: isOneOfSeveral ? { ...workload, name, replicas: 1 } : workload,
    generatedBy: { path: source, line },
  };
}

function withUnmatched(found: Found, instances: readonly ContainerInstance[]): Found {
  const { name, workload } = instances[0]!;
  const lookup = workload.pods === undefined ? 'docker inspect' : 'kubectl get pods -o wide';
  const why = `no saved file clearly belongs to ${instances.map((instance) => instance.name).join(', ')}. Look up the addresses with ${lookup}, and assign each file with an option such as --host FILE=${name}`;
  const item = { path: workload.path, line: workload.line, why, isUnresolved: true } as const;
  return { ...found, leftOut: [item, ...found.leftOut.filter((entry) => !isAt(entry, workload))] };
}
