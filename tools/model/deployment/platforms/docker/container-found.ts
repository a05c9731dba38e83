import type { Container } from './container.ts';
import { findContainerConf, mountSourceOf } from './container-conf.ts';
import { type ContainerProgram, containerHomeFolder, programInContainer } from './container-program.ts';
import { commandsOfContainer } from './container-script.ts';
import { reportAssumedConf, reportUnknownProgram } from '../unknown-program.ts';
import { containerRelease } from '../image.ts';
import { withNamesrvAddr } from '../process-pairs.ts';
import type { ServerProgram } from '../program.ts';
import type { FileAccess } from '../reader.ts';
import type {
  ClientContainer,
  ReaderResult,
  FoundConf,
  UncheckedInput,
  Mount,
  LocatedSetting,
  Workload,
} from '../workload.ts';

export function readContainers(containers: readonly Container[], around: FileAccess): ReaderResult {
  const programs = containers.flatMap((container) => {
    const program = programInContainer(container);
    return program === null ? [] : [{ container, program }];
  });
  const clients = clientsOf(containers, programs);
  const found = programs.map(({ container, program }) => findIn(container, program, clients, around));
  const servers = new Map(programs.map(({ container }, i) => [container, found[i]!.workload]));
  return {
    confs: found.flatMap(({ conf }) => conf ?? []),
    workloads: found.map(({ workload }) => workload),
    scripts: containers.map((container) => ({
      path: container.command?.path ?? container.path,
      commands: commandsOfContainer(container),
      workload: servers.get(container),
    })),
    leftOut: [
      ...leftOutOf(found.map(({ workload }) => workload)),
      ...found.flatMap(({ workload, conf }, i) =>
        conf === undefined || programs[i]!.program.isKnown ? [] : reportAssumedConf(workload),
      ),
      ...containers.flatMap((container) => (servers.has(container) ? [] : unknownProgram(container, around))),
    ],
  };
}

function unknownProgram(container: Container, around: FileAccess): UncheckedInput[] {
  const paths = container.mounts.flatMap(({ source, target }) => [source, target]);
  const files = container.mounts.filter(({ kind }) => kind === 'file');
  const scriptAt = (inContainer: string) => {
    const source = mountSourceOf(files, inContainer)?.source;
    return source === undefined ? null : around.text(source);
  };
  const sources = files.map(({ source }) => source);
  return reportUnknownProgram({ ...container, words: container.command?.words ?? [], paths, sources, scriptAt });
}

function leftOutOf(workloads: readonly Workload[]): ReaderResult['leftOut'] {
  const unknown = workloads.filter(({ docker }) => docker!.reads.from === 'unknown');
  const [first] = unknown;
  const why = `the image decides what ${unknown.map(({ name }) => name).join(', ')} ${unknown.length === 1 ? 'reads' : 'read'}`;
  return [
    ...(first === undefined ? [] : [{ path: first.path, line: first.line, why, isUnresolved: true as const }]),
    ...workloads
      .filter(({ docker }) => docker!.reads.from === 'absent')
      .map(({ path, line, name, docker }) => ({
        path,
        line,
        why: `${name} reads ${docker!.reads.path}, which is not among these files`,
        isUnresolved: true as const,
      })),
  ];
}

interface ContainerWithProgram {
  readonly container: Container;
  readonly program: ContainerProgram;
}

/**
 * Finds the client containers: proxies and other containers that refer to a server. Containers that use another
 * container's network are skipped.
 */
function clientsOf(containers: readonly Container[], programs: readonly ContainerWithProgram[]): ClientContainer[] {
  const servers = new Set(programs.filter(({ program }) => program.role !== 'proxy').map(({ container }) => container));
  const names = new Set([...servers].flatMap((server) => server.names));
  const isClient = (container: Container) => {
    const { environment, command, uses } = container;
    const allWords = [...environment.map(({ value }) => value), ...(command?.words ?? [])].join(' ');
    const isKnown = uses.some((name) => names.has(name)) || namesrvOfTool(container) !== null;
    return isKnown || allWords.split(/[\s=:;,/@"']+/).some((word) => names.has(word));
  };
  return containers
    .filter((container) => !servers.has(container) && !container.sharesNetwork && isClient(container))
    .map((container) => ({
      path: container.path,
      line: container.line,
      name: container.name,
      isTool: toolImagePattern.test(container.image),
      environment: container.environment,
      namesrvAddr: namesrvOfTool(container),
    }));
}

const toolImagePattern = /dashboard|console|exporter/i;

function namesrvOfTool({ image, environment, onHostNetwork }: Container): LocatedSetting | null {
  // On the host network, even a loopback address may reach the NameServer.
  if (onHostNetwork || !/rocketmq/i.test(image) || !toolImagePattern.test(image)) return null;
  const lines = environment.flatMap((line) => {
    const value = /^NAMESRV_ADDR$/i.test(line.key)
      ? line.value
      : /-Drocketmq\.(?:namesrv\.addr|config\.namesrvAddrs?)=["']?([^\s"']+)/.exec(line.value)?.[1];
    return value === undefined ? [] : [{ ...line, value }];
  });
  return lines[0] ?? null;
}

function findIn(
  container: Container,
  program: ContainerProgram,
  clients: readonly ClientContainer[],
  around: FileAccess,
) {
  const { role } = program;
  const { reading, path, within, line, pairs, isPartial } = findContainerConf(container, program, around);
  const { command, name, ports, mounts, environment, onHostNetwork, replicas } = container;
  const workload: Workload = {
    path: container.path,
    line: container.line,
    imageAt: container.imageAt,
    kind: 'compose',
    name,
    role,
    replicas,
    ...(container.isCountUnknown && { isCountUnknown: true }),
    otherCount: container.otherCount,
    ...(container.hasFixedHostName && { hasFixedHostName: true }),
    ports,
    mounts: mounts.map((mount) => (mount.kind === 'file' ? withOwner(mount, around) : mount)),
    environment,
    command,
    ...(container.workingFolder !== undefined && { workingFolder: container.workingFolder }),
    onHostNetwork,
    docker: {
      ...(container.compose !== undefined && { compose: container.compose }),
      image: container.image,
      others: program.others,
      names: container.names,
      neighbours: container.neighbours,
      ...(container.network !== undefined && { network: container.network }),
      ...(container.subnets?.length && { subnets: container.subnets }),
      ...(container.isRemovedOnStop && { isRemovedOnStop: true }),
      ...(container.engine !== undefined && { engine: container.engine }),
      ...(container.hasInit && { hasInit: true }),
      hasUnresolvedPorts: container.hasUnresolvedPorts,
      dropped: command?.dropped ?? '',
      reads: reading,
      clients,
      memory: container.memory ?? null,
      home: containerHomeFolder(container),
    },
  };
  if (pairs === null) return { workload };
  const settings = role === 'broker' ? withNamesrvAddr(pairs, ...namesrvAddrOf(container, program)) : pairs;
  const conf: FoundConf = {
    path,
    within,
    line,
    role,
    pairs: settings,
    isPartial,
    ...(!program.isKnown && { rewrittenAt: workload }),
    version: containerRelease(
      container.image,
      command?.words ?? [],
      mounts.map(({ target }) => target),
    ),
    workload,
  };
  return { workload, conf };
}

/** The NameServer addresses from `-n` and from NAMESRV_ADDR, each with its line. */
function namesrvAddrOf(
  container: Container,
  { namesrvAddr }: ServerProgram,
): [LocatedSetting | null, LocatedSetting | null] {
  const key = 'namesrvAddr';
  const { path, line } = container.command ?? container;
  const variable = container.environment.find((variable) => variable.key === 'NAMESRV_ADDR');
  return [
    namesrvAddr === null ? null : { path, line, key, value: namesrvAddr, isUnresolved: /[$`]/.test(namesrvAddr) },
    variable === undefined ? null : { path: container.path, ...variable, key },
  ];
}

function withOwner(mount: Mount, around: FileAccess): Mount {
  return { ...mount, owner: around.owner(mount.source) };
}
