import { embeddedAccountsFiles } from '../../auxiliary-files/accounts.ts';
import { startsNoProgram } from '../idle.ts';
import { type AppliedResourceSet, splitIntoAppliedSets } from './applied-sets.ts';
import { reportAssumedConf, reportUnknownProgram } from '../unknown-program.ts';
import { podScripts, containerCommandWords } from './kubernetes-scripts.ts';
import { type PodProcess, podProcessesOf } from './kubernetes-containers.ts';
import { ConfigMaps, podTemplateOf, type PodTemplate } from './kubernetes-pods.ts';
import { ServiceIndex } from './kubernetes-services.ts';
import { findPodConf, mountedEntryIds, unreadConfigurations, configMapEntrySource } from './kubernetes-settings.ts';
import { configMapEntryId } from './kubernetes-volumes.ts';
import { workloadOfPodProcess } from './kubernetes-workload.ts';
import { isHelmValuesFile, isManifest, readManifests, type KubernetesResource } from './manifests.ts';
import {
  commonBrokerConfEntry,
  isOperatorResource,
  operatorBrokerConfs,
  operatorResourceServices,
  operatorResourceWorkload,
} from './operator.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import type { ReaderResult, FoundConf, FileLocation, Workload } from '../workload.ts';
import { reportReleaseOverrides } from './kustomize.ts';
import { isAutoscaler } from './pod-count.ts';

export const kubernetesReader: SourceReader = {
  accepts: (name, text) => isManifest({ path: name, text }) || isHelmValuesFile({ path: name, text }),
  read(files, around) {
    const { resources, leftOut } = readManifests(files);
    const { sets, leftOut: alternatives } = splitIntoAppliedSets(resources);
    // Pass every Kustomize overlay to every set, because an overlay is not in the same folder as the resources that it
    // changes.
    const overlays = resources.filter(({ kind }) => kind === 'Kustomization');
    const found = sets.map((set) => readSet(set, [...set.resources.filter(isAutoscaler), ...overlays], around));
    const workloads = found.flatMap((part) => part.workloads);
    const replaced = overlays.flatMap((overlay) => reportReleaseOverrides(overlay, workloads));
    return {
      confs: found.flatMap(({ confs }) => confs),
      workloads,
      leftOut: [...leftOut, ...alternatives, ...replaced, ...found.flatMap((part) => part.leftOut)],
      scripts: found.flatMap(({ scripts = [] }) => scripts),
      auxiliaryFiles: found.flatMap(({ auxiliaryFiles = [] }) => auxiliaryFiles),
    };
  },
};

function readSet(
  { folder, resources }: AppliedResourceSet,
  scalers: readonly KubernetesResource[],
  around: FileAccess,
): ReaderResult {
  const maps = new ConfigMaps(resources);
  const network = `Kubernetes ${folder}`;
  const templates = resources
    .flatMap((resource) => podTemplateOf(resource, scalers) ?? [])
    .filter(({ replicas }) => replicas > 0);
  const services = new ServiceIndex(resources);
  const ofOperator = resources
    .filter(isOperatorResource)
    .flatMap((resource) => operatorResourceServices(resource, services));
  const idle = services.idle(templates, ofOperator);
  const containers = templates.flatMap((pods) =>
    podProcessesOf(pods, maps).map((run) => {
      const workload = workloadOfPodProcess(run, pods, services, idle, network);
      return { pods, run, workload, conf: findPodConf(run, pods, workload, around) };
    }),
  );
  const operated = readOperated(resources, maps, services, network, around);
  const read = new Set([
    ...containers.flatMap(({ run }) => run.text?.id ?? run.made?.template?.id ?? []),
    ...operated.read,
  ]);
  const known = new Set(containers.map(({ workload }) => placeId(workload)));
  const others = unreadConfigurations(maps, read, mountedEntryIds(templates, maps), around);
  const knownPods = new Set(containers.map(({ pods }) => pods));
  const unknownPods = templates.filter((pods) => !knownPods.has(pods));
  const hasUnknownReader = unreadConfigurations(maps, read, mountedEntryIds(unknownPods, maps), around).some(
    ({ isPartial }) => isPartial,
  );
  // Whether a ConfigMap entry is certainly unused. The entry may still be in use if a pod of its role has an unknown
  // configuration, or if its manifest has no connection to these pods.
  const isUnusedEntry = ({ path: file, role, isPartial }: FoundConf) => {
    const ofRole = containers.filter(({ run }) => run.role === role);
    // A Helm chart has one ConfigMap with an entry for each role, including the roles that it does not deploy.
    if (isPartial === true && ofRole.length === 0) return !hasUnknownReader;
    const isOfThese = ofRole.some(({ workload, conf }) => [workload.path, conf?.path].includes(file));
    return isPartial !== true && isOfThese && ofRole.every(({ conf }) => conf !== null);
  };
  return {
    confs: [
      ...containers.flatMap(({ conf }) => conf ?? []),
      ...operated.confs,
      ...others.filter((conf) => !isUnusedEntry(conf)),
    ],
    workloads: [...containers.map(({ workload }) => workload), ...operated.workloads],
    scripts: containers.flatMap(({ pods, workload }) => podScripts(pods, workload, maps)),
    auxiliaryFiles: maps.all.flatMap(({ map }) => embeddedAccountsFiles(map)),
    leftOut: [
      ...others.filter(isUnusedEntry).map(({ path: file, within, line = 1, role, isPartial }) => ({
        path: file,
        line,
        why: `${within ?? 'it'} is unused: ${isPartial ? `no container runs a ${role}` : `no container mounts it, and every ${role} container has another configuration`}`,
      })),
      ...containers.flatMap(({ run, workload, conf }) =>
        conf === null ? reportMissingConf(run, workload) : run.program === null ? reportAssumedConf(workload) : [],
      ),
      ...templates.flatMap((pods) => unrecognizedContainers(pods, known, maps)),
    ],
  };
}

function readOperated(
  resources: readonly KubernetesResource[],
  maps: ConfigMaps,
  services: ServiceIndex,
  network: string,
  around: FileAccess,
) {
  const operated = resources.filter(isOperatorResource);
  const brokers = operated
    .filter(({ kind }) => kind === 'Broker')
    .map((broker) => ({ broker, common: commonBrokerConfEntry(broker, maps) }));
  return {
    read: brokers.flatMap(({ common }) => (common === null ? [] : configMapEntryId(common.map, common.name))),
    workloads: operated.map((resource) => operatorResourceWorkload(resource, maps, services, network)),
    confs: brokers.flatMap(({ broker, common }) => {
      const nothing = { path: broker.path, within: broker.name, line: broker.line, pairs: [] };
      return operatorBrokerConfs(
        broker,
        common === null ? nothing : configMapEntrySource(common, around),
        resources,
        maps,
        services,
        network,
      );
    }),
  };
}

function unrecognizedContainers(
  { resource, spec, replicas }: PodTemplate,
  known: ReadonlySet<string>,
  maps: ConfigMaps,
): ReaderResult['leftOut'] {
  const scriptAt = (inContainer: string) =>
    maps.all.flatMap(({ entries }) => entries).find(([name]) => `/${inContainer}`.endsWith(`/${name}`))?.[1].text ??
    null;
  return spec.at('containers').items.flatMap((container) => {
    const place = { path: resource.path, line: container.line };
    if (known.has(placeId(place))) return [];
    const image = container.at('image').text ?? '';
    const words = containerCommandWords(container).map(({ text }) => text ?? '');
    const paths = container.at('volumeMounts').items.map((mount) => mount.at('mountPath').text ?? '');
    // If the pod has several containers, use the container's name. With the resource's name, a sidecar would be
    // mistaken for the pod's server.
    const name = spec.at('containers').items.length === 1 ? resource.name : (container.at('name').text ?? '');
    return reportUnknownProgram({ ...place, name, image, words, paths, replicas, sources: [resource.path], scriptAt });
  });
}

const placeId = ({ path: file, line }: FileLocation) => `${file}:${line}`;

/** Reports a server whose configuration is unavailable, for example because its image or a script generates it. */
function reportMissingConf({ role, program }: PodProcess, workload: Workload): ReaderResult['leftOut'] {
  const { name, path: file, line } = workload;
  if (startsNoProgram(workload)) return [];
  const what = program?.conf
    ? `${program.conf}, which is neither in a ConfigMap here nor among these files`
    : 'a configuration generated by its image or a script';
  return role === 'proxy' ? [] : [{ path: file, line, why: `${name} reads ${what}`, isUnresolved: true }];
}
