import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { Role } from '../role.ts';
import type { ShellCommand } from './shell/shell-text.ts';
import type { AuxiliaryFile } from '../auxiliary-files/auxiliary-file.ts';

export interface FileLocation {
  /** The path as the user gave it. */
  readonly path: string;
  readonly line: number;
}

/** A setting with its location, which may be outside the configuration file. */
export interface PlacedLine extends PropertyLine {
  /** The file with the line, if it is not the configuration file: for example a Compose file that passes `-n`. */
  readonly path?: string;
  /** True if the value depends on running a script, or on the user's environment. */
  readonly isUnresolved?: boolean;
  /** In an environment: a file or resource that was not given. It may set any variable that starts with `key`. */
  readonly unseenSource?: string;
}

/** One process's configuration, from a file of its own or embedded in another file. */
export interface FoundConf {
  /** The file that the user edits. The line numbers in `pairs` refer to it. */
  readonly path: string;
  /**
   * Name of the configuration inside of `path`, such as `broker.conf` of a ConfigMap; null when it is the whole file.
   */
  readonly within: string | null;
  /** The start of the configuration in `path`, where findings about missing keys are reported. Default: 1. */
  readonly line?: number;
  /** Null if the role must be inferred from the file's name and keys. */
  readonly role: Role | null;
  readonly pairs: readonly PlacedLine[];
  /** True if a script adds unknown settings, so that a missing key proves nothing. */
  readonly isPartial?: boolean;
  /** A script or an image's entry point through which this text passes before the process reads it. */
  readonly rewrittenAt?: FileLocation;
  /** The release according to the image; null if unknown. */
  readonly version: string | null;
  /** The container that reads the configuration; null if unknown. */
  readonly workload: Workload | null;
  /** The host to which an Ansible inventory assigns the configuration. */
  readonly host?: string;
  readonly start?: StartCommand;
}

/** A command in a start script or systemd unit that runs a RocketMQ program directly on the host. */
export interface StartCommand extends FileLocation {
  readonly role: Role;
  readonly name: string;
  /** The program's path as written in the command. */
  readonly program: string;
  /** `ROCKETMQ_HOME`, if the script sets it. */
  readonly home?: PlacedLine;
  /** `-Duser.home`, if the script sets it to a known path. */
  readonly userHome?: string;
  /** The source of the configuration. `nothing`: only defaults. `absent`: a file that was not given. */
  readonly reads: 'file' | 'nothing' | 'absent';
  /** The configuration's path as written in the command. */
  readonly conf: string | null;
  /** Arguments that the program does not recognize. */
  readonly others: readonly string[];
  /** Present for a broker with an embedded Proxy. */
  readonly withProxy?: true;
  /** The location of the `mqshutdown` call that stops the process. */
  readonly shutdown?: FileLocation;
  /** A configuration file next to the script that the process does not read, because `-c` is missing. */
  readonly ignored?: string;
}

/** The containers that run one RocketMQ program, as a deployment file describes them. */
export interface Workload extends FileLocation {
  readonly kind: 'compose' | 'kubernetes' | 'operator';
  /** Name of the service, StatefulSet or resource. */
  readonly name: string;
  readonly role: Role;
  readonly imageAt?: FileLocation;
  /** The number of containers that share the configuration. */
  readonly replicas: number;
  /** True if a variable decides that number, so that `replicas` is a guess. */
  readonly isCountUnknown?: boolean;
  /** Another plausible number, unless the files fix `replicas`. */
  readonly otherCount?: number;
  /** True if all copies get the same host name. */
  readonly hasFixedHostName?: boolean;
  /** Ports that can be reached from outside of the containers' network. */
  readonly ports: readonly PublishedPort[];
  readonly mounts: readonly Mount[];
  readonly environment: readonly PlacedLine[];
  /** The container's command; null if the image's default applies. */
  readonly command: (FileLocation & { readonly words: readonly string[] }) | null;
  /** The working folder that replaces the image's own; absent if the files set none. */
  readonly workingFolder?: FileLocation & { readonly folder: string };
  /** True if the container uses the host's network, and so the host's ports and addresses. */
  readonly onHostNetwork: boolean;
  /** Containers with the same network resolve each other's names. If absent, those of one file do. */
  readonly network?: string;
  readonly pods?: Pods;
  readonly docker?: DockerFacts;
}

/** The `otherCount` where nothing limits it: more servers than an address list has, and odd like a Raft group. */
export const manyCopies = 15;

export interface ComposeCall {
  /** The program and its options before the subcommand: `docker compose -p prod -f a.yml`. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The working folder on the host, if a script names it. */
  readonly folder: string | null;
  /** A file in the working folder, which identifies it when `folder` is null. */
  readonly beside: string;
  /** The script that has the call; null when none was found, and Compose's defaults are assumed. */
  readonly script: FileLocation | null;
  /** True if the call depends on values that are known only when the script runs. */
  readonly isUnresolved: boolean;
}

export interface DockerFacts {
  /** Absent for a container started by `docker run`. */
  readonly compose?: ComposeCall;
  readonly image: string;
  /** Arguments in the command that the program does not recognize. */
  readonly others: readonly string[];
  /** The names and static addresses at which other containers reach this one. The first is its main name. */
  readonly names: readonly string[];
  /** The names that resolve in the container's network; null if they depend on other files. */
  readonly neighbours: readonly string[] | null;
  /**
   * The Docker network's name. A leading `_` means that the project folder's name precedes it. Absent for `docker run`.
   */
  readonly network?: string;
  /** The IPv4 subnets of the project's bridge networks, such as `172.30.0.0/24`. */
  readonly subnets?: readonly Subnet[];
  /** True if a published port is known only when the container starts. */
  readonly hasUnresolvedPorts: boolean;
  /** `docker run --rm`: stopping the container removes it, with its anonymous volumes. */
  readonly isRemovedOnStop?: boolean;
  /** The program that runs the container, if it is not `docker`: `podman` or `nerdctl`. */
  readonly engine?: string;
  /** `--init`: the container's first process forwards signals to the command, and exits with it. */
  readonly hasInit?: boolean;
  /** The part of the command that Docker Compose silently drops. */
  readonly dropped: string;
  readonly reads: ConfReading;
  /** The other containers in the network that produce, consume or inspect messages. */
  readonly clients: readonly ClientContainer[];
  readonly memory?: Pods['memory'];
  /** The process's home folder, which holds the store by default; null if only the image knows it. */
  readonly home: string | null;
}

export interface Subnet {
  readonly cidr: string;
  /** Null: the first address of the subnet. */
  readonly gateway: string | null;
}

export interface ClientContainer extends FileLocation {
  readonly name: string;
  /** True for a dashboard or an exporter, whose connection failures lose no messages. */
  readonly isTool: boolean;
  readonly environment: readonly PlacedLine[];
  /** The client's NameServer address, if its environment sets one. */
  readonly namesrvAddr: PlacedLine | null;
}

/** Which configuration the process in a container reads. */
export interface ConfReading {
  /**
   * - `file`: a mounted file, or one that the command writes.
   * - `absent`: a mounted file that was not given.
   * - `image`: the distribution's sample file.
   * - `nothing`: only defaults.
   * - `missing`: the container has no such file, so the process exits.
   * - `unknown`: it depends on the image.
   * - `idle`: no program is started.
   */
  readonly from: 'file' | 'absent' | 'image' | 'nothing' | 'missing' | 'unknown' | 'idle';
  /** Path in the container; null when none is named. */
  readonly path: string | null;
}

/** How Kubernetes runs the containers of a workload. */
export interface Pods {
  /** Kind of the resource: `StatefulSet`, `Deployment`, `Broker` of the operator. */
  readonly resource: string;
  /** The resource's name. It equals the workload's name unless the pods read different configurations. */
  readonly owner: string;
  /** The container's image; empty if none is named. */
  readonly image: string;
  /** Name of the container in its pod; absent where the operator chooses it. */
  readonly container?: string;
  /** `terminationGracePeriodSeconds`; absent: the default. */
  readonly graceSeconds?: number;
  /** True if a recreated pod runs on the same node. */
  readonly keepsNode: boolean;
  /** Where `whenScaled: Delete` is written: scaling down deletes the claims of `volumeClaimTemplates`. */
  readonly deletesClaims?: FileLocation;
  /** A StatefulSet's `updateStrategy`, at its `type` if it has one; absent if the manifest leaves it to the default. */
  readonly strategy?: FileLocation & { readonly type: string | null; readonly hasOptions: boolean };
  /** The location of the replica count, or else of the resource. */
  readonly size: FileLocation;
  /** The name of the autoscaler that decides the replica count. */
  readonly autoscaler?: string;
  /** The pod names, if they are known in advance, as for a StatefulSet. */
  readonly names: readonly string[];
  /** The labels of the pods, such as `app=broker`; absent where the operator chooses them. */
  readonly labels?: readonly string[];
  /** The Service that gives each pod a DNS name; null without one. */
  readonly serviceName: string | null;
  readonly namespace: string | null;
  /** The process's home folder, which holds its data by default; null if only the image knows it. */
  readonly home: string | null;
  /** The pod's memory limit; null without one. */
  readonly memory: (FileLocation & { readonly bytes: number; readonly text: string }) | null;
  /** True if the pod's DNS resolves Service names. With `hostNetwork`, that requires a suitable `dnsPolicy`. */
  readonly knowsServices: boolean;
  readonly overlaps: boolean;
  readonly services: readonly Service[];
  /** The Services in the same manifests that select no pod. */
  readonly idleServices: readonly Service[];
  /** The location of `allowRestart`, which lets the operator restart brokers when the NameServers change. */
  readonly restarts?: FileLocation;
  /** The user's settings that the operator overrides. */
  readonly replaced?: readonly PlacedLine[];
  readonly probes: readonly (FileLocation & { readonly port: number })[];
}

export interface Service extends FileLocation {
  readonly name: string;
  readonly namespace: string | null;
  /** The Service's ports. A headless Service reaches every port of its pods. */
  readonly ports: readonly number[];
  /** The single pod that the Service selects; null if it selects all. */
  readonly pod: string | null;
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName';
  /** True if the name resolves to every pod's address instead of one virtual IP. */
  readonly isHeadless: boolean;
}

export interface PublishedPort extends FileLocation {
  readonly published: number;
  readonly target: number;
  /** The host address that the port is bound to; absent for all addresses. */
  readonly boundTo?: string;
}

/**
 * `absent`: the folder does not exist. `unknown`: local ownership does not apply in containers, as on Docker Desktop.
 */
export type FolderOwner =
  | 'absent'
  | 'unknown'
  | { readonly user: number; readonly group: number; readonly mode: number };

export interface Mount extends FileLocation {
  /** A host path, or the name of a volume or ConfigMap. */
  readonly source: string;
  readonly target: string;
  /** A `scratch` mount is deleted with its container. */
  readonly kind: 'file' | 'volume' | 'configuration' | 'scratch';
  readonly owner?: FolderOwner;
  readonly isReadOnly?: boolean;
  /** True for a claim from `volumeClaimTemplates`. */
  readonly isClaimOfSet?: boolean;
  /** The name of the entry of `volumeClaimTemplates`, with which the name of each pod's claim begins. */
  readonly claimTemplate?: string;
  /** The name of a claim that the pod template names itself. */
  readonly claimName?: string;
  /** True if a recreated pod may get different storage: an inline CSI volume, or a folder named after the pod. */
  readonly isPerPod?: boolean;
  readonly isShared?: boolean;
}

export interface SourceText {
  /** The path as the user gave it. */
  readonly path: string;
  readonly text: string;
  /** True if the user named the file itself, not just its folder. */
  readonly isNamed?: boolean;
}

export interface ReaderResult {
  readonly auxiliaryFiles?: readonly AuxiliaryFile[];
  readonly confs: readonly FoundConf[];
  readonly workloads: readonly Workload[];
  readonly starts?: readonly StartCommand[];
  readonly scripts?: readonly Script[];
  readonly leftOut: readonly LeftOut[];
}

/** Commands that may change configurations: those of a script, or of a container. */
export interface Script {
  readonly path: string;
  readonly commands: readonly ShellCommand[];
  /** The server whose container or pod runs the commands. They then change no other server's configuration. */
  readonly workload?: Workload;
}

export interface LeftOut extends FileLocation {
  readonly why: string;
  /** True if the item may start servers, so that the files do not show which ones run, or what they read. */
  readonly isUnresolved?: true;
  /** Set if the item is a container that may run a broker or a controller. */
  readonly container?: UnreadContainer;
}

export interface UnreadContainer {
  readonly name: string;
  readonly replicas: number;
  /** The release according to the image; null if unknown. */
  readonly release: string | null;
  /** The user's files and folders that it mounts. */
  readonly sources: readonly string[];
}
