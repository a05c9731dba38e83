import type { ShellLine } from '../shell/shell-piece.ts';
import type { ComposeCall, Mount, Place, PlacedLine, Pods, PublishedPort, Subnet } from '../workload.ts';

/** A container as Docker Compose or `docker run` starts it. */
export interface Container extends Place {
  readonly name: string;
  /** Names and fixed addresses by which others in its network reach it. */
  readonly names: readonly string[];
  /** Names that its network resolves; null when other files decide that. */
  readonly neighbours: readonly string[] | null;
  /** See `DockerFacts`. */
  readonly network?: string;
  readonly compose?: ComposeCall;
  readonly image: string;
  /** Where that is written; absent: nowhere. */
  readonly imageAt?: Place;
  /** Words of its command, entry point included; null when the image decides. */
  readonly command: ContainerCommand | null;
  readonly ports: readonly PublishedPort[];
  /** A published port is known only where the containers are started. */
  readonly hasUnresolvedPorts: boolean;
  readonly mounts: readonly ContainerMount[];
  readonly environment: readonly PlacedLine[];
  readonly onHostNetwork: boolean;
  /** It has the network of another container, whose ports are its own. */
  readonly sharesNetwork: boolean;
  /** Services that it waits for, or is linked to. */
  readonly uses: readonly string[];
  readonly subnets?: readonly Subnet[];
  readonly isRemovedOnStop?: boolean;
  readonly replicas: number;
  readonly user: string | null;
  readonly memory?: Pods['memory'];
}

export interface ContainerCommand extends Place {
  readonly words: readonly string[];
  /** Where each word begins. */
  readonly lines: readonly number[];
  /** What Docker Compose drops without a message. */
  readonly dropped: string;
}

export interface ContainerMount extends Mount {
  /** Its lines, when the file that describes the container has them. */
  readonly lines?: readonly ShellLine[];
}

/** `host:container`, each side a port or a range, with an address and a protocol around it; null for one that nobody can know in advance. */
export function publishedPorts(text: string, place: Place): PublishedPort[] | null {
  const match = /^(?:(?<address>\[[^\]]*\]|[^:[\]]*):)?(?:(?<from>[\d-]*):)?(?<to>[\d-]+)(?:\/(?<protocol>\w+))?$/.exec(
    text.trim(),
  );
  if (match === null) return null;
  const { address = '', from, to = '', protocol = 'tcp' } = match.groups!;
  // With one colon the first part is the port of the host.
  const host = from ?? address;
  if (protocol !== 'tcp') return [];
  const [published, target] = [range(host), range(to)];
  if (published === null || target === null) return null;
  const boundTo = from === undefined ? null : address.replaceAll(/[[\]]/g, '') || null;
  return target.flatMap((port, i) => {
    const own = published[i];
    return own === undefined ? [] : [{ ...place, published: own, target: port, ...(boundTo !== null && { boundTo }) }];
  });
}

const portsMax = 65_535;

function range(text: string): number[] | null {
  const [first = NaN, last = first] = text.split('-').map((port) => (port === '' ? NaN : Number(port)));
  if (text === '') return [];
  if (!(first >= 0 && last >= first && last <= portsMax)) return null;
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** `source:target:mode`, also with a drive of Windows in front; a single path is a volume without a name. */
export function mountOf(text: string, place: Place): Mount {
  const parts = /^(?<source>(?:[A-Za-z]:[\\/])?[^:]*):(?<target>[^:]+)(?::(?<mode>.*))?$/.exec(text)?.groups;
  if (parts === undefined) return { ...place, source: '', target: text, kind: 'volume' };
  const source = parts.source!;
  const kind = isPath(source) ? 'file' : 'volume';
  const isReadOnly = parts.mode?.split(',').includes('ro') === true;
  return { ...place, source, target: parts.target!, kind, ...(isReadOnly && { isReadOnly }) };
}

/** A name without any slash is a volume. */
export function isPath(source: string): boolean {
  return /^([./~]|[A-Za-z]:[\\/]|\$)/.test(source) || /[\\/]/.test(source);
}

/** `--tmpfs` and `tmpfs:` take `target:options`. */
export function tmpfsOf(text: string, place: Place): Mount {
  return { ...place, source: '', target: text.split(':')[0]!, kind: 'scratch' };
}
