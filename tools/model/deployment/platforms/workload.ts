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
export interface LocatedSetting extends PropertyLine {
  /**
   * The file that contains the line, if that is not the configuration file. An example is a Compose file that passes
   * `-n`.
   */
  readonly path?: string;
  /** True if the value depends on running a script, or on the user's environment. */
  readonly isUnresolved?: boolean;
  /**
   * Set if this entry of an environment is a placeholder for a file or Kubernetes resource that is not among the input
   * files. It names that source, which may set any variable that starts with `key`.
   */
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
  readonly pairs: readonly LocatedSetting[];
  /** True if a script adds settings that cannot be determined, so a key that is missing here may still be set. */
  readonly isPartial?: boolean;
  /**
   * The location of a script, or an image's entry point, that may edit this configuration before the process reads it.
   */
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
  readonly home?: LocatedSetting;
  /** `-Duser.home`, if the script sets it to a known path. */
  readonly userHome?: string;
  /**
   * Where the process gets its configuration: from a known `file`, from defaults only (`nothing`), or from a file that
   * is not among the input files (`absent`).
   */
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
  /** True if a variable determines the number of containers, so that `replicas` is a guess. */
  readonly isCountUnknown?: boolean;
  /** Another plausible number of containers; absent if the files fully determine `replicas`. */
  readonly otherCount?: number;
  /** True if all replicas get the same host name. */
  readonly hasFixedHostName?: boolean;
  /** Ports that can be reached from outside of the containers' network. */
  readonly ports: readonly PublishedPort[];
  readonly mounts: readonly Mount[];
  readonly environment: readonly LocatedSetting[];
  /** The container's command; null if the image's default applies. */
  readonly command: (FileLocation & { readonly words: readonly string[] }) | null;
  /** The working folder that replaces the image's own; absent if the files set none. */
  readonly workingFolder?: FileLocation & { readonly folder: string };
  /** True if the container uses the host's network, and so the host's ports and addresses. */
  readonly onHostNetwork: boolean;
  /**
   * Identifies the containers' network. Containers in the same network resolve each other's names. If this is absent,
   * the containers defined in one file are assumed to share a network.
   */
  readonly network?: string;
  readonly pods?: KubernetesPodFacts;
  readonly docker?: DockerFacts;
}

/**
 * The number of replicas to use as `Workload.otherCount` when nothing limits it. It exceeds the length of any usual
 * address list, and is odd, like the size of a Raft group.
 */
export const unboundedReplicaCount = 15;

export interface ComposeCall {
  /** The program and its options before the subcommand: `docker compose -p prod -f a.yml`. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The working folder on the host, if a script names it. */
  readonly folder: string | null;
  /** The path of a file in the command's working folder. It identifies the working folder when `folder` is null. */
  readonly beside: string;
  /**
   * The location of the Compose command in a script; null if no script was found, in which case Compose's defaults are
   * assumed.
   */
  readonly script: FileLocation | null;
  /** True if the call depends on values that are known only when the script runs. */
  readonly isUnresolved: boolean;
}

export interface DockerFacts {
  /** The Compose command that starts the container; absent for a container started by `docker run`. */
  readonly compose?: ComposeCall;
  readonly image: string;
  /** Arguments in the command that the program does not recognize. */
  readonly others: readonly string[];
  /** The names and static addresses at which other containers reach this one. The first is its main name. */
  readonly names: readonly string[];
  /** The names that resolve in the container's network; null if they depend on other files. */
  readonly neighbours: readonly string[] | null;
  /**
   * The Docker network's name; absent for `docker run`. If it starts with `_`, Compose prefixes it with the name of the
   * project's folder.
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
  readonly reads: ContainerConfSource;
  /** The other containers in the network that produce, consume or inspect messages. */
  readonly clients: readonly ClientContainer[];
  readonly memory?: KubernetesPodFacts['memory'];
  /** The process's home folder, which holds the store by default; null if only the image knows it. */
  readonly home: string | null;
}

export interface Subnet {
  readonly cidr: string;
  /** The gateway's address; null for the default, which is the first address of the subnet. */
  readonly gateway: string | null;
}

export interface ClientContainer extends FileLocation {
  readonly name: string;
  /** True if the client is a dashboard or an exporter. No messages are lost if such a tool fails to connect. */
  readonly isTool: boolean;
  readonly environment: readonly LocatedSetting[];
  /** The client's NameServer address, if its environment sets one. */
  readonly namesrvAddr: LocatedSetting | null;
}

/** Which configuration the process in a container reads. */
export interface ContainerConfSource {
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
export interface KubernetesPodFacts {
  /** Kind of the resource: `StatefulSet`, `Deployment`, `Broker` of the operator. */
  readonly resource: string;
  /** The resource's name. It equals the workload's name unless the pods read different configurations. */
  readonly owner: string;
  /** The container's image; empty if none is named. */
  readonly image: string;
  /** Name of the container in its pod; absent where the operator chooses it. */
  readonly container?: string;
  /** The pod's `terminationGracePeriodSeconds`; absent if the default applies. */
  readonly graceSeconds?: number;
  /** True if a recreated pod runs on the same node. */
  readonly keepsNode: boolean;
  /**
   * The location of `whenScaled: Delete`, if it is set. With that policy, scaling down deletes the claims created from
   * `volumeClaimTemplates`.
   */
  readonly deletesClaims?: FileLocation;
  /**
   * A StatefulSet's `updateStrategy`; absent if the manifest does not set one. The location is that of the strategy's
   * `type` key, if there is one.
   */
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
  readonly replaced?: readonly LocatedSetting[];
  readonly probes: readonly (FileLocation & { readonly port: number })[];
}

export interface Service extends FileLocation {
  readonly name: string;
  readonly namespace: string | null;
  /** The Service's ports. A headless Service reaches every port of its pods. */
  readonly ports: readonly number[];
  /** The name of the single pod that the Service selects; null if it selects all pods of the workload. */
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
 * The owner and permissions of a mounted folder. `absent` means that the folder does not exist. `unknown` means that
 * local ownership does not apply in containers, as on Docker Desktop.
 */
export type FolderOwner =
  'absent' | 'unknown' | { readonly user: number; readonly group: number; readonly mode: number };

export interface Mount extends FileLocation {
  /** A host path, or the name of a volume or ConfigMap. */
  readonly source: string;
  readonly target: string;
  /**
   * What is mounted: a host path (`file`), a `volume`, a ConfigMap or similar (`configuration`), or `scratch` space
   * that is deleted with its container.
   */
  readonly kind: 'file' | 'volume' | 'configuration' | 'scratch';
  readonly owner?: FolderOwner;
  readonly isReadOnly?: boolean;
  /** True for a claim from `volumeClaimTemplates`. */
  readonly isClaimOfSet?: boolean;
  /** The name of the mount's entry in `volumeClaimTemplates`. The name of each pod's claim begins with it. */
  readonly claimTemplate?: string;
  /** The name of the PersistentVolumeClaim, if the pod template refers to one directly. */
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
  readonly leftOut: readonly UncheckedInput[];
}

/** The commands of a script or of a container, which may change configuration files. */
export interface Script {
  readonly path: string;
  readonly commands: readonly ShellCommand[];
  /**
   * The server in whose container or pod the commands run. If this is set, the commands cannot change any other
   * server's configuration.
   */
  readonly workload?: Workload;
}

export interface UncheckedInput extends FileLocation {
  readonly why: string;
  /**
   * True if the unchecked item may start servers. It is then unknown which servers run, or which configurations they
   * read.
   */
  readonly isUnresolved?: true;
  /** Set if the item is a container that may run a broker or a controller. */
  readonly container?: UnrecognizedContainer;
}

export interface UnrecognizedContainer {
  readonly name: string;
  readonly replicas: number;
  /** The release according to the image; null if unknown. */
  readonly release: string | null;
  /** The user's files and folders that the container mounts. */
  readonly sources: readonly string[];
}
