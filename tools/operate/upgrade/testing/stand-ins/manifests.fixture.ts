import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { SimulatedService } from './compose-file.fixture.ts';

interface Metadata {
  readonly name: string;
  readonly namespace?: string;
}

interface PodContainer {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value: string }[];
  readonly ports?: readonly { readonly containerPort: number }[];
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[];
}

export interface StatefulSet {
  readonly kind: 'StatefulSet';
  readonly metadata: Metadata;
  readonly spec: {
    readonly serviceName?: string;
    readonly replicas: number;
    readonly updateStrategy?: { readonly type: string; readonly rollingUpdate?: null };
    readonly template: {
      readonly spec: {
        readonly containers: readonly PodContainer[];
        readonly volumes?: readonly { readonly name: string; readonly configMap: { readonly name: string } }[];
      };
    };
  };
}

export interface ConfigMap {
  readonly kind: 'ConfigMap';
  readonly metadata: Metadata;
  readonly data: Readonly<Record<string, string>>;
}

/** Custom resources of the RocketMQ operator. */
export interface NameService {
  readonly kind: 'NameService';
  readonly metadata: Metadata;
  readonly spec: { readonly size: number; readonly nameServiceImage: string };
}

export interface Controller {
  readonly kind: 'Controller';
  readonly metadata: Metadata;
  readonly spec: { readonly size: number; readonly controllerImage: string };
}

export interface BrokerManifest {
  readonly kind: 'Broker';
  readonly metadata: Metadata;
  readonly spec: {
    readonly size: number;
    readonly replicaPerGroup: number;
    readonly clusterMode?: 'STATIC' | 'CONTROLLER';
    readonly nameServers: string;
    readonly brokerImage: string;
    readonly allowRestart: boolean;
    readonly volumes: NonNullable<StatefulSet['spec']['template']['spec']['volumes']>;
  };
}

export type StandInResource = StatefulSet | ConfigMap | NameService | Controller | BrokerManifest;

const kinds = new Set<string>([
  'StatefulSet',
  'ConfigMap',
  'NameService',
  'Controller',
  'Broker',
] satisfies StandInResource['kind'][]);

export function resourcesIn(file: string): StandInResource[] {
  const all = parseAllDocuments(readFileSync(file, 'utf8')).map((document) => document.toJS() as StandInResource);
  return all.filter(({ kind }) => kinds.has(kind));
}

/**
 * Writes the files of a ConfigMap to the folder that pods mount.
 * @param volumes the folder with the volumes of all pods
 */
export function writeConfigMapVolume({ metadata, data }: ConfigMap, volumes: string): void {
  const folder = path.join(volumes, metadata.name);
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(data)) writeFileSync(path.join(folder, name), text);
}

export function containerOf({ metadata, spec }: StatefulSet, index: number, volumes: string): SimulatedService {
  const [container] = spec.template.spec.containers;
  const { image, command = [], env = [], ports = [], volumeMounts = [] } = container!;
  const name = `${metadata.name}-${index}`;
  const sourceOf = (volume: string) =>
    spec.template.spec.volumes?.find((one) => one.name === volume)?.configMap.name ?? `${volume}-${name}`;
  return {
    name,
    image,
    command,
    environment: Object.fromEntries(env.map((variable) => [variable.name, variable.value])),
    mounts: volumeMounts.map((mount) => ({
      source: path.join(volumes, sourceOf(mount.name)),
      target: mount.mountPath,
    })),
    ports: ports.map(({ containerPort: port }) => ({ published: port, target: port })),
  };
}
