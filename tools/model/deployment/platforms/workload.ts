import type { PropertyLine } from '../../../../reference-impl/config/properties.ts';
import type { Role } from '../role.ts';
import type { AuxiliaryFile } from '../auxiliary-files/auxiliary-file.ts';

/** A line of a file that the person edits. */
export interface Place {
  /** As the user named it. */
  readonly path: string;
  readonly line: number;
}

/** A setting with the place where it is written, which is not always the configuration file itself. */
export interface PlacedLine extends PropertyLine {
  /** File that the line is in, when it is another than that of the configuration: a Compose file that gives `-n`. */
  readonly path?: string;
  /** Only the run of a script, or the environment of the user, tells the whole value. */
  readonly isUnresolved?: boolean;
}

/** One configuration as its process reads it, wherever the person keeps it. */
export interface FoundConf {
  /** File that the person edits; `pairs` have its lines. */
  readonly path: string;
  /** Name of the configuration inside of `path`, such as `broker.conf` of a ConfigMap; null when it is the whole file. */
  readonly within: string | null;
  /** Where it begins in `path`: there a finding stands about a key that it lacks. The first line when nothing is said. */
  readonly line?: number;
  /** Null when its name and its keys have to tell. */
  readonly role: Role | null;
  readonly pairs: readonly PlacedLine[];
  /** A script adds settings that nobody knows: that one is missing says nothing. */
  readonly isPartial?: boolean;
  /** Release that the image names; null when nothing does. */
  readonly version: string | null;
  /** The container that runs it; null when nothing tells. */
  readonly workload: Workload | null;
  /** The host that an inventory assigns it to. */
  readonly host?: string;
  /** Where a script starts its process. */
  readonly start?: Start;
}

/** A command by which a start script or a unit of systemd runs a program of RocketMQ on its machine. */
export interface Start extends Place {
  readonly role: Role;
  /** `mqbroker` */
  readonly name: string;
  /** The same with its folder, as the command has it. */
  readonly program: string;
  /** `ROCKETMQ_HOME`, where the script sets it. */
  readonly home?: PlacedLine;
  /** `nothing`: defaults alone. `absent`: a file that is not among those that were given. */
  readonly reads: 'file' | 'nothing' | 'absent';
  /** Path of its configuration, as the command has it. */
  readonly conf: string | null;
  /** Words that the program has no option for. */
  readonly others: readonly string[];
  /** Where `mqshutdown` is run to stop it. */
  readonly shutdown?: Place;
  /** A configuration beside it that it does not read, for want of `-c`. */
  readonly ignored?: string;
}

/** What a deployment file says of the containers that run one program of RocketMQ. */
export interface Workload extends Place {
  readonly kind: 'compose' | 'kubernetes' | 'operator';
  /** Name of the service, StatefulSet or resource. */
  readonly name: string;
  readonly role: Role;
  /** Where its image is written; absent: nowhere. */
  readonly imageAt?: Place;
  /** Containers that run it with the same configuration. */
  readonly replicas: number;
  /** Ports that can be reached from outside of the containers' network. */
  readonly ports: readonly PublishedPort[];
  readonly mounts: readonly Mount[];
  readonly environment: readonly PlacedLine[];
  /** Words of its command; null when the image decides. */
  readonly command: (Place & { readonly words: readonly string[] }) | null;
  /** Its network is that of the machine: ports and addresses are real ones. */
  readonly onHostNetwork: boolean;
  /** Containers of one network know each other by name. Without it, those of one file do. */
  readonly network?: string;
  /** What only Kubernetes has. */
  readonly pods?: Pods;
  /** What only Docker has. */
  readonly docker?: DockerFacts;
}

/** How Docker Compose is called for a project. */
export interface ComposeCall {
  /** The program and its options before the verb: `docker compose -p prod -f a.yml`. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Working folder on the host, where a script names it. */
  readonly folder: string | null;
  /** Otherwise: a file in that folder. */
  readonly beside: string;
  /** The script that has the call; null when none was found, and Compose's defaults are assumed. */
  readonly script: Place | null;
  /** It depends on values that are known only when the script runs. */
  readonly isUnresolved: boolean;
}

/** What Docker Compose or `docker run` tells of a container beside its ports and mounts. */
export interface DockerFacts {
  /** Absent: `docker run` starts it. */
  readonly compose?: ComposeCall;
  readonly image: string;
  /** Words of its command that the program has no option for. */
  readonly others: readonly string[];
  /** Names and fixed addresses by which others in its network reach it; the first is its own. */
  readonly names: readonly string[];
  /** Names that its network resolves; null when other files decide that. */
  readonly neighbours: readonly string[] | null;
  /** Its network as Docker calls it, after the name of its folder where it begins with `_`. Absent: another container tells. */
  readonly network?: string;
  /** The IPv4 subnets of the project's bridge networks, such as `172.30.0.0/24`. */
  readonly subnets?: readonly Subnet[];
  /** A published port is known only where the containers are started. */
  readonly hasUnresolvedPorts: boolean;
  /** `docker run --rm`: stopping the container removes it, with its anonymous volumes. */
  readonly isRemovedOnStop?: boolean;
  /** Part of the command that Docker Compose drops without a message. */
  readonly dropped: string;
  readonly reads: ConfReading;
  /** Other containers in its network that send, receive or look at messages. */
  readonly clients: readonly Client[];
  /** What the container may use; null without a limit, and where a script starts it. */
  readonly memory?: Pods['memory'];
  /** Home folder of its process, below which it keeps its store by default; null when the image decides. */
  readonly home: string | null;
}

export interface Subnet {
  readonly cidr: string;
  /** Null: the first address of the subnet. */
  readonly gateway: string | null;
}

export interface Client extends Place {
  readonly name: string;
  /** A dashboard or an exporter: what it cannot reach costs no message. */
  readonly isTool: boolean;
  readonly environment: readonly PlacedLine[];
  /** Where it looks for a NameServer, when its environment tells that. */
  readonly namesrvAddr: PlacedLine | null;
}

/** Which configuration the process in a container reads. */
export interface ConfReading {
  /**
   * `file`: one that is mounted, or written by the command. `absent`: mounted, and not among the files that were given.
   * `image`: the sample of the distribution. `nothing`: defaults alone. `missing`: the container has no such file, and the process ends.
   * `unknown`: the image decides. `idle`: nothing starts a program.
   */
  readonly from: 'file' | 'absent' | 'image' | 'nothing' | 'missing' | 'unknown' | 'idle';
  /** Path in the container; null when none is named. */
  readonly path: string | null;
}

/** How Kubernetes runs the containers of a workload. */
export interface Pods {
  /** Kind of the resource: `StatefulSet`, `Deployment`, `Broker` of the operator. */
  readonly resource: string;
  /** Name of the resource, which is that of the workload unless its pods read different texts. */
  readonly owner: string;
  /** Image of the container; empty when nothing names one. */
  readonly image: string;
  /** Name of the container in its pod; absent where the operator chooses it. */
  readonly container?: string;
  /** `terminationGracePeriodSeconds`; absent: the default. */
  readonly graceSeconds?: number;
  /** A recreated pod runs on the same node. */
  readonly keepsNode: boolean;
  /** Where `whenScaled: Delete` is written: scaling down deletes the claims of `volumeClaimTemplates`. */
  readonly deletesClaims?: Place;
  /** Where the number of pods is written, else where the resource begins. */
  readonly size: Place;
  /** Their names, where they are known before they run: those of a StatefulSet. */
  readonly names: readonly string[];
  /** Service through which each of them has a name in DNS; null without one. */
  readonly serviceName: string | null;
  readonly namespace: string | null;
  /** Home folder of the process, below which data is by default; null when only the image knows. */
  readonly home: string | null;
  /** Memory that Kubernetes allows a pod, in bytes; null without a limit. */
  readonly memory: (Place & { readonly bytes: number; readonly text: string }) | null;
  /** Its DNS knows the names of Services. On the network of a machine it does so only when told. */
  readonly knowsServices: boolean;
  /** An update starts a new pod before the old one has ended. */
  readonly overlaps: boolean;
  /** Services in front of them. */
  readonly services: readonly Service[];
  /** Services of the same manifests that lead to no pod of theirs. */
  readonly idleServices: readonly Service[];
  /** Where the operator is allowed to restart brokers when a NameServer comes or goes. */
  readonly restarts?: Place;
  /** Settings of the user that the operator replaces. */
  readonly replaced?: readonly PlacedLine[];
  /** Ports that its health probes connect to. */
  readonly probes: readonly (Place & { readonly port: number })[];
}

export interface Service extends Place {
  readonly name: string;
  readonly namespace: string | null;
  /** Ports that it offers; a headless one leads to every port of its pods. */
  readonly ports: readonly number[];
  /** The one pod that it leads to; null when it leads to all. */
  readonly pod: string | null;
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName';
  /** Its name leads to every pod, not to one address for all. */
  readonly isHeadless: boolean;
}

export interface PublishedPort extends Place {
  readonly published: number;
  readonly target: number;
  /** The one address of the machine where it can be reached; without it, all of them. */
  readonly boundTo?: string;
}

/** `absent`: there is none. `unknown`: what the machine says of owners does not count in containers, as with Docker Desktop. */
export type FolderOwner =
  | 'absent'
  | 'unknown'
  | { readonly user: number; readonly group: number; readonly mode: number };

export interface Mount extends Place {
  /** Folder or file on the machine, name of a volume, or of a ConfigMap. */
  readonly source: string;
  /** Path in the container. */
  readonly target: string;
  /** `scratch` is gone with its container. */
  readonly kind: 'file' | 'volume' | 'configuration' | 'scratch';
  /** Whose the folder of the machine is. */
  readonly owner?: FolderOwner;
  /** The container cannot write there. */
  readonly isReadOnly?: boolean;
  /** It is a claim from `volumeClaimTemplates`. */
  readonly isClaimOfSet?: boolean;
  /** A recreated pod may get another one: an inline CSI volume, or a folder that is named after the pod. */
  readonly isPerPod?: boolean;
  /** All pods of a workload have this same volume. */
  readonly isShared?: boolean;
}

/** A file of the user as text. */
export interface SourceText {
  /** As the user named it. */
  readonly path: string;
  readonly text: string;
  /** The user named the file, and not only its folder. */
  readonly isNamed?: boolean;
}

/** What the files of one folder say. */
export interface Found {
  /** Files that processes read beside their configuration. */
  readonly auxiliaryFiles?: readonly AuxiliaryFile[];
  readonly confs: readonly FoundConf[];
  readonly workloads: readonly Workload[];
  readonly starts?: readonly Start[];
  /** What was recognised and left out, each with its reason. */
  readonly leftOut: readonly LeftOut[];
}

/** A file, or a part of one, that was not checked, and the reason. */
export interface LeftOut extends Place {
  readonly why: string;
}
