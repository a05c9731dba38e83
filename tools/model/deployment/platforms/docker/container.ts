import { normalizedPath } from '../../place-on-machine.ts';
import type { ShellLine } from '../shell/shell-piece.ts';
import type {
  ComposeCall,
  Mount,
  FileLocation,
  LocatedSetting,
  KubernetesPodFacts,
  PublishedPort,
  Subnet,
  Workload,
} from '../workload.ts';

export interface Container extends FileLocation {
  readonly name: string;
  /** The names and static addresses at which other containers in its network reach this one. */
  readonly names: readonly string[];
  /** True if all replicas of the container get the same host name. */
  readonly hasFixedHostName?: boolean;
  /** True if the project builds the image, so that its files may differ from Apache's. */
  readonly isBuilt?: boolean;
  /** The names that resolve in the container's network; null if they depend on other files. */
  readonly neighbours: readonly string[] | null;
  /** The name of the container's network. See `DockerFacts.network`. */
  readonly network?: string;
  readonly compose?: ComposeCall;
  readonly image: string;
  readonly imageAt?: FileLocation;
  /** The command, including the entry point; null if the image's default applies. */
  readonly command: ContainerCommand | null;
  readonly ports: readonly PublishedPort[];
  readonly hasUnresolvedPorts: boolean;
  readonly mounts: readonly ContainerMount[];
  readonly environment: readonly LocatedSetting[];
  readonly onHostNetwork: boolean;
  readonly sharesNetwork: boolean;
  /** The services in `depends_on` and `links`. */
  readonly uses: readonly string[];
  readonly subnets?: readonly Subnet[];
  readonly isRemovedOnStop?: boolean;
  /** The program that runs the container, if it is not Docker. See `DockerFacts.engine`. */
  readonly engine?: string;
  readonly hasInit?: boolean;
  readonly workingFolder?: Workload['workingFolder'];
  readonly replicas: number;
  /** True if the number of replicas could not be determined. See `Workload.isCountUnknown`. */
  readonly isCountUnknown?: boolean;
  /** Another number of replicas that the container may have. See `Workload.otherCount`. */
  readonly otherCount?: number;
  readonly user: string | null;
  readonly memory?: KubernetesPodFacts['memory'];
}

export interface ContainerCommand extends FileLocation {
  readonly words: readonly string[];
  /** The line on which each word starts. */
  readonly lines: readonly number[];
  /** The rest of the command, which Docker Compose silently drops. */
  readonly dropped: string;
}

export interface ContainerMount extends Mount {
  /** The content of the mounted file, if it is defined inline. */
  readonly lines?: readonly ShellLine[];
}

/**
 * Parses `[address:]host:container[/protocol]`, where each side is a port or a range; null if it cannot be resolved.
 */
export function parsePublishedPorts(text: string, place: FileLocation): PublishedPort[] | null {
  const match = /^(?:(?<address>\[[^\]]*\]|[^:[\]]*):)?(?:(?<from>[\d-]*):)?(?<to>[\d-]+)(?:\/(?<protocol>\w+))?$/.exec(
    text.trim(),
  );
  if (match === null) return null;
  const { address = '', from, to = '', protocol = 'tcp' } = match.groups!;
  // If the mapping has only one colon, its first part is the host port, not an address.
  const host = from ?? address;
  if (protocol !== 'tcp') return [];
  const published = range(host);
  const target = range(to);
  if (published === null || target === null) return null;
  const boundTo = from === undefined ? null : address.replaceAll(/[[\]]/g, '') || null;
  return target.flatMap((port, i) => {
    const publishedPort = published[i];
    return publishedPort === undefined
      ? []
      : [{ ...place, published: publishedPort, target: port, ...(boundTo !== null && { boundTo }) }];
  });
}

const portsMax = 65_535;

function range(text: string): number[] | null {
  const [first = NaN, last = first] = text.split('-').map((port) => (port === '' ? NaN : Number(port)));
  if (text === '') return [];
  if (!(first >= 0 && last >= first && last <= portsMax)) return null;
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** Parses `source:target:mode`. The source may have a Windows drive letter. A single path is an anonymous volume. */
export function parseVolumeMount(text: string, place: FileLocation): Mount {
  const parts = /^(?<source>(?:[A-Za-z]:[\\/])?[^:]*):(?<target>[^:]+)(?::(?<mode>.*))?$/.exec(text)?.groups;
  if (parts === undefined) return { ...place, source: '', target: normalizedPath(text), kind: 'volume' };
  const source = parts.source!;
  const kind = isHostPath(source) ? 'file' : 'volume';
  const isReadOnly = parts.mode?.split(',').includes('ro') === true;
  return { ...place, source, target: normalizedPath(parts.target!), kind, ...(isReadOnly && { isReadOnly }) };
}

export function isHostPath(source: string): boolean {
  return /^([./~]|[A-Za-z]:[\\/]|\$)/.test(source) || /[\\/]/.test(source);
}

/** Parses the value of `--tmpfs` or `tmpfs:`, which has the form `target:options`. */
export function parseTmpfsMount(text: string, place: FileLocation): Mount {
  return { ...place, source: '', target: normalizedPath(text.split(':')[0]!), kind: 'scratch' };
}
