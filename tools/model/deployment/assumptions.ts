// A fact of a deployment is read from a file or an option, is a default of RocketMQ, or is assumed. This module lists
// the assumed ones.
import path from 'node:path';
import { tabledReleases } from '../../../reference-impl/config/keys/tabled-releases.ts';
import { type ConfFileFacts, ConfFile, type FactOrigin } from './conf-file.ts';
import { type Deployment, isHostInferred } from './deployment.ts';
import { isApacheImage, releaseOfImage } from './platforms/image.ts';
import { unboundedReplicaCount, type Mount, type Workload } from './platforms/workload.ts';
import { isFixedMaster, isFixedSlave } from './fixed-roles.ts';
import { standInReplicaConfs, standInConfsFor } from './stand-ins.ts';
import { type JvmOption, unknownSourcesOfOption, userHomeIn } from './platforms/jvm-options.ts';
import { likelyHomeOf } from './home-folder.ts';

export interface Assumption {
  /** A clause that follows "assuming that". */
  readonly text: string;
  /** How the user can verify the assumption, as a clause that follows the word "First". */
  readonly check: string;
  /** Variants of the deployment with other plausible values in place of the assumed one. */
  readonly alternatives: readonly Deployment[];
  /** True if the assumed fact is the servers' release. */
  readonly isOfRelease?: true;
}

export function originsOf(deployment: Deployment, file: ConfFile): { version: FactOrigin; host: FactOrigin | null } {
  const host = isHostInferred(file) ? 'assumed' : (file.facts.hostFolder ?? 'read');
  return {
    version: file.facts.versionGiven ? 'read' : 'assumed',
    host: deployment.hostOf(file) === null ? null : host,
  };
}

/**
 * Returns the assumptions about images, clients, processes, hosts and releases. There are none for a running cluster,
 * which reports these facts itself.
 */
export function assumptionsOf(deployment: Deployment): Assumption[] {
  if (deployment.running !== null) return [];
  const finders = [
    unchangedText,
    imageLayout,
    otherHome,
    folderOwners,
    unseenOption('home', '-Duser.home', withOtherHome),
    unseenOption('heap', 'the heap size', withOptions('-Xms1m -Xmx1m')),
    unseenOption('tls', '-Dtls.enable', withOptions('-Dtls.enable=true')),
    remoteClients,
    noCopy,
    noContainer,
    sharedHost,
    hostFolders,
    defaultRelease,
    earlierRelease,
    noOtherServers,
    copyCounts,
    noOtherReplicas,
  ];
  return finders.flatMap((find) => find(deployment) ?? []);
}

/**
 * Assumes that the commands that rewrite a configuration file before the server reads it change nothing that matters.
 */
function unchangedText(deployment: Deployment): Assumption | null {
  const [at, ...others] = deployment.files.flatMap(({ facts }) => facts.rewrittenAt ?? []);
  if (at === undefined) return null;
  const isOne = others.every(({ path: file, line }) => file === at.path && line === at.line);
  return {
    text: `${isOne ? `${at.path}:${at.line} does` : `commands such as ${at.path}:${at.line} do`} not change the settings involved`,
    check: 'read the file that the running process uses',
    alternatives: [deployment.with(deployment.files.filter(({ facts }) => facts.rewrittenAt === undefined))],
  };
}

/**
 * Assumes that the start commands that could not be resolved start no server beyond those in the other files, and read
 * none of those files.
 */
function noOtherServers(deployment: Deployment): Assumption | null {
  const [first, ...others] = deployment.unresolvedStarts;
  if (first === undefined) return null;
  const inOpenNetwork = withWorkloads(deployment, ({ docker, pods, ...workload }) => ({
    ...workload,
    ...(docker && { docker: { ...docker, neighbours: null } }),
    ...(pods && { pods: { ...pods, idleServices: [] } }),
  }));
  const allRead = withChangedFacts(inOpenNetwork, ({ facts: { start } }) =>
    start?.ignored === undefined ? null : { start: { ...start, ignored: undefined } },
  );
  const place = `${first.path}:${first.line}`;
  return {
    text: `${others.length === 0 ? `${place} starts` : `${place} and the other unresolved places start`} no further server`,
    check: 'find out which servers run, for example with --live',
    alternatives: [allRead.with([...allRead.files, ...standInConfsFor(deployment)])],
  };
}

/**
 * Assumes that a group is complete although it has fewer files than its `totalReplicas`, or only a single file for
 * which no start command is known.
 */
function noOtherReplicas(deployment: Deployment): Assumption | null {
  // Group the brokers by name alone, as NameServers do. A slave's master is then not considered missing just because it
  // has a different cluster name.
  const byName = Map.groupBy(deployment.brokers, (broker) => broker.text('brokerName'));
  const hasMaster = (file: ConfFile) => isFixedSlave(file) && byName.get(file.text('brokerName'))!.some(isFixedMaster);
  const partial = deployment.groups.filter(
    ({ replicas }) =>
      !replicas.every(hasMaster) &&
      replicas.every(
        (replica) =>
          !replica.facts.workload &&
          replicas.length < Math.max(replica.facts.start ? 1 : 2, replica.number('totalReplicas')),
      ),
  );
  if (partial.length === 0) return null;
  return {
    text: 'the files of all replicas were given',
    check: 'add the file of any other replica',
    alternatives: [deployment.with([...deployment.files, ...standInReplicaConfs(partial)])],
  };
}

const imageOf = ({ docker, pods }: Workload) => docker?.image ?? pods?.image ?? '';

/** Whether the container's home folder is assumed to be that of Apache's image, only because the images look alike. */
export function isHomeAssumed(workload: Workload): boolean {
  const { kind, docker, pods, environment } = workload;
  if (kind === 'operator' || isApacheImage(imageOf(workload))) return false;
  const isSet = userHomeIn(environment) !== undefined;
  return !isSet && (docker ?? pods)?.home === '/home/rocketmq';
}

function isContentAssumed(workload: Workload): boolean {
  return !isApacheImage(imageOf(workload)) && ['image', 'missing'].includes(workload.docker?.reads.from ?? '');
}

function imageLayout(deployment: Deployment): Assumption | null {
  const assumed = deployment.workloads.filter((workload) => isHomeAssumed(workload) || isContentAssumed(workload));
  if (assumed.length === 0) return null;
  const known = deployment.with(
    deployment.files.filter(({ facts }) => !facts.workload || !isContentAssumed(facts.workload)),
  );
  return {
    text: `${[...new Set(assumed.map(imageOf))].join(', ')} has the same user and folders as the image apache/rocketmq`,
    check: 'run "id; echo $HOME" in the container, and list its files',
    alternatives: [withWorkloads(known, withUnknownImage)],
  };
}

/** Assumes, for a broker whose home folder is unknown, that its configured store folder is not also the default one. */
function otherHome(deployment: Deployment): Assumption | null {
  const homeOf = (file: ConfFile) =>
    file.home === null && file.given('storePathRootDir') ? likelyHomeOf(file.text('storePathRootDir')) : undefined;
  const homes = new Set(deployment.brokers.flatMap((file) => homeOf(file) ?? []));
  if (homes.size === 0) return null;
  return {
    text: `the broker's home folder is not ${[...homes].join(' or ')}`,
    check: 'find out which user runs the broker, and whether it has -Duser.home',
    alternatives: [withChangedFacts(deployment, (file) => ({ home: homeOf(file) }))],
  };
}

function withUnknownImage(workload: Workload): Workload {
  const { docker, pods } = workload;
  const home = isHomeAssumed(workload) ? { home: null } : {};
  if (docker === undefined) return pods === undefined ? workload : { ...workload, pods: { ...pods, ...home } };
  const reads = isContentAssumed(workload) ? { ...docker.reads, from: 'unknown' as const } : docker.reads;
  return { ...workload, docker: { ...docker, ...home, reads } };
}

/**
 * Assumes that mounted folders have the same owners as on this machine. A copy of the files may have other owners, and
 * Docker Desktop ignores owners.
 */
function folderOwners(deployment: Deployment): Assumption | null {
  const isAssumed = ({ owner }: Mount) => typeof owner === 'object';
  if (!deployment.workloads.some(({ mounts }) => mounts.some(isAssumed))) return null;
  const withoutOwner = (mount: Mount): Mount => (isAssumed(mount) ? { ...mount, owner: 'unknown' } : mount);
  return {
    text: 'the containers run on Linux, where the mounted folders have the same owners as here',
    check: 'run "ls -ldn" on the mounted folder in the container',
    alternatives: [
      withWorkloads(deployment, (workload) => ({ ...workload, mounts: workload.mounts.map(withoutOwner) })),
    ],
  };
}

/**
 * Returns a finder for the assumption that a JVM option is not set in the parts of a container's environment that the
 * files do not show.
 */
function unseenOption(option: JvmOption, name: string, change: (workload: Workload) => Workload) {
  const sourcesOf = ({ environment }: Workload) => unknownSourcesOfOption(environment, option);
  return (deployment: Deployment): Assumption | null => {
    const sources = new Set(deployment.workloads.flatMap(sourcesOf));
    if (sources.size === 0) return null;
    return {
      text: `${name} is not set in ${[...sources].join(' or ')}`,
      check: `run "env" in the container, and look for ${name}`,
      alternatives: [
        withWorkloads(deployment, (workload) => (sourcesOf(workload).length === 0 ? workload : change(workload))),
      ],
    };
  };
}

function withOtherHome(workload: Workload): Workload {
  const { docker, pods, mounts } = workload;
  // If no folder is mounted, data is lost whatever the home folder is. Invent a home folder in that case, because an
  // unknown one would hide the loss.
  const home = mounts.every(({ target }) => /\.\w+$/.test(target)) ? `/${inventedValue}` : null;
  return { ...workload, ...(docker && { docker: { ...docker, home } }), ...(pods && { pods: { ...pods, home } }) };
}

function withOptions(value: string): (workload: Workload) => Workload {
  return (workload) => ({
    ...workload,
    environment: [...workload.environment, { key: '_JAVA_OPTIONS', value, line: workload.line }],
  });
}

/** Assumes that clients are remote. Programs on a Linux host can reach its containers' addresses directly. */
function remoteClients(deployment: Deployment): Assumption | null {
  const isAssumed = ({ role, ports, docker }: Workload) =>
    role === 'broker' && ports.length > 0 && docker?.clients.every(({ isTool }) => isTool) === true;
  if (!deployment.workloads.some(isAssumed)) return null;
  const withLocalClient = (workload: Workload): Workload => {
    if (!isAssumed(workload)) return workload;
    const client = {
      path: workload.path,
      line: workload.line,
      name: 'a client',
      isTool: false,
      environment: [],
      namesrvAddr: null,
    };
    return { ...workload, docker: { ...workload.docker!, clients: [...workload.docker!.clients, client] } };
  };
  return {
    text: 'clients connect from another host or through Docker Desktop',
    check: 'find out where your clients run',
    alternatives: [withWorkloads(deployment, withLocalClient)],
  };
}

/** Assumes that a file named like a ConfigMap entry is in use itself, and not just the source of that entry. */
function noCopy(deployment: Deployment): Assumption | null {
  const entries = new Set(deployment.files.map(({ facts }) => facts.within));
  const mayBeCopy = ({ facts }: ConfFile) =>
    !facts.within && !facts.start && !facts.workload?.docker && entries.has(path.basename(facts.path));
  const copy = deployment.files.find(mayBeCopy);
  if (copy === undefined) return null;
  return {
    text: `files such as ${path.basename(copy.path)} are in use in addition to the embedded configurations of the same name`,
    check: 'leave out the files that are only copies',
    alternatives: [deployment.with(deployment.files.filter((file) => !mayBeCopy(file)))],
  };
}

/** Assumes that a standalone file is not read by a container of the same role whose configuration was not found. */
function noContainer(deployment: Deployment): Assumption | null {
  const placeOf = (workload: Workload) => `${workload.path}:${workload.line}`;
  const configured = new Set(deployment.files.flatMap(({ facts }) => (facts.workload ? placeOf(facts.workload) : [])));
  const containers = deployment.workloads.filter(
    (workload) => !workload.onHostNetwork && !configured.has(placeOf(workload)),
  );
  const readerOf = ({ role, facts }: ConfFile) =>
    facts.workload || facts.start || facts.host !== null
      ? undefined
      : containers.find((container) => container.role === role);
  const reader = deployment.files.map(readerOf).find((reader) => reader !== undefined);
  if (reader === undefined) return null;
  const alternative = withChangedFacts(deployment, (file) => {
    const container = readerOf(file);
    if (container === undefined) return null;
    const release = file.facts.versionGiven ? null : releaseOfImage(imageOf(container));
    return { host: ownHost(file), version: release ?? file.version };
  });
  return {
    text: `the file is not the one that a container such as ${reader.name} reads`,
    check:
      'find out whether a container reads it; if one does, specify its release with --version and its name with --host',
    alternatives: [alternative],
  };
}

function sharedHost(deployment: Deployment): Assumption | null {
  const isAssumed = (file: ConfFile) => isHostInferred(file) && deployment.hostOf(file) !== null;
  if (!deployment.files.some(isAssumed)) return null;
  return {
    text: 'processes whose files do not identify their host run on the same host',
    check: 'specify the hosts with --host or --hosts-by-folder',
    alternatives: [withChangedFacts(deployment, (file) => (isAssumed(file) ? { host: ownHost(file) } : null))],
  };
}

function hostFolders(deployment: Deployment): Assumption | null {
  const first = deployment.files.find(({ facts }) => facts.hostFolder === 'assumed');
  if (first === undefined) return null;
  const inOwnFolder = ({ facts }: ConfFile) =>
    facts.hostFolder === 'assumed' ? { host: path.dirname(facts.path) } : null;
  return {
    text: `a folder such as ${first.facts.host} holds the files of only one host`,
    check: 'specify the hosts with --host',
    alternatives: [withChangedFacts(deployment, inOwnFolder)],
  };
}

/** Assumes the number of containers where a variable, an autoscaler or something outside the files decides it. */
function copyCounts(deployment: Deployment): Assumption | null {
  const assumed = deployment.workloads.filter(({ otherCount }) => otherCount !== undefined);
  if (assumed.length === 0) return null;
  const started = deployment.with(
    deployment.files.filter(({ facts }) => facts.workload?.otherCount !== 0),
    deployment.workloads.filter(({ otherCount }) => otherCount !== 0),
  );
  const counts = new Set(
    assumed.map(({ name, replicas, pods }) => `${pods?.names.length || replicas} for ${pods?.owner ?? name}`),
  );
  return {
    text: `the number of replicas is ${[...counts].join(', ')}`,
    check: 'count the running pods or containers',
    alternatives: [withWorkloads(started, withOtherCount)],
  };
}

function withOtherCount(workload: Workload): Workload {
  const { otherCount, pods, name } = workload;
  if (otherCount === undefined) return workload;
  const length = Math.min(otherCount, unboundedReplicaCount);
  if (pods === undefined || pods.names.length === 0) return { ...workload, replicas: length };
  const first = Number(pods.names[0]!.slice(pods.owner.length + 1));
  const names = Array.from({ length }, (_, i) => `${pods.owner}-${first + i}`);
  // Keep the replica count of a pod that has its own configuration, because it remains the only reader of that
  // configuration.
  return { ...workload, replicas: name === pods.owner ? length : workload.replicas, pods: { ...pods, names } };
}

const ownHost = ({ facts }: ConfFile) => `host of ${facts.path}:${facts.begins ?? 1}`;

/** The most widely used releases before the default one, oldest first. */
const olderReleases = ['4.9.7', '5.1.4'];

/**
 * Returns the assumption that the servers run the default release, or null if their release is known. Its
 * alternatives are the oldest release that supports all keys in the files, and the newest release.
 */
function defaultRelease(deployment: Deployment): Assumption | null {
  const isAssumed = (file: ConfFile) => originsOf(deployment, file).version === 'assumed';
  const assumed = deployment.files.find(isAssumed);
  if (assumed === undefined) return null;
  const hasAllKeys = (other: Deployment) =>
    deployment.files.every((file, i) =>
      file.facts.pairs.every(({ key }) => !file.keys.has(key) || other.files[i]!.keys.has(key)),
    );
  const onRelease = (version: string) => withChangedFacts(deployment, (file) => (isAssumed(file) ? { version } : null));
  const alternatives = [
    ...olderReleases.map(onRelease).filter(hasAllKeys).slice(0, 1),
    onRelease(tabledReleases.at(-1)!),
  ];
  return {
    text: `the release is ${assumed.version}`,
    check: 'run the doctor again with your release as --version',
    alternatives,
    isOfRelease: true,
  };
}

function earlierRelease(deployment: Deployment): Assumption | null {
  const releases = new Set(deployment.files.flatMap(({ facts }) => (facts.isFromAssumed ? facts.from! : [])));
  if (releases.size === 0) return null;
  return {
    text: `you upgrade from ${[...releases].join(' and ')}, as named in your files`,
    check: 'run the doctor again with your current release as --from',
    alternatives: [withChangedFacts(deployment, ({ facts }) => (facts.isFromAssumed ? { from: facts.version } : null))],
  };
}

export const inventedValue = 'invented-value';

/**
 * Returns a copy of the deployment in which each file's facts are overridden with those that `change` returns for it.
 */
export function withChangedFacts(
  deployment: Deployment,
  change: (file: ConfFile, index: number) => Partial<ConfFileFacts> | null,
): Deployment {
  return deployment.with(
    deployment.files.map((file, i) => {
      const facts = change(file, i);
      return facts === null ? file : new ConfFile({ ...file.facts, ...facts });
    }),
  );
}

function withWorkloads(deployment: Deployment, change: (workload: Workload) => Workload): Deployment {
  const workloads = new Map(deployment.workloads.map((workload) => [workload, change(workload)]));
  const { files } = withChangedFacts(deployment, ({ facts: { workload } }) =>
    workload ? { workload: workloads.get(workload) ?? change(workload) } : null,
  );
  return deployment.with(files, [...workloads.values()]);
}
