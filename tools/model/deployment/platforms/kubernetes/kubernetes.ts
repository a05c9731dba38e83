import { accountsIn } from '../../auxiliary-files/accounts.ts';
import { startsNoProgram } from '../idle.ts';
import { type AppliedSet, appliedSets } from './applied-sets.ts';
import { guessedStart, unknownProgramIn } from '../unknown-program.ts';
import { scriptsOf, wordsOf } from './kubernetes-scripts.ts';
import { type PodProcess, podProcessesOf } from './kubernetes-containers.ts';
import { ConfigMaps, podsOf, type PodTemplate } from './kubernetes-pods.ts';
import { Services } from './kubernetes-services.ts';
import { confOf, scriptTexts, unreadConfigurations, sourceOfEntry } from './kubernetes-settings.ts';
import { textId } from './kubernetes-volumes.ts';
import { workloadOf } from './kubernetes-workload.ts';
import { isHelmValuesFile, isManifest, readManifests, type KubernetesResource } from './manifests.ts';
import { commonText, isOperatorResource, operatedBrokers, operatedServices, operatedWorkload } from './operator.ts';
import type { SourceReader, FileAccess } from '../reader.ts';
import type { ReaderResult, FoundConf, FileLocation, Workload } from '../workload.ts';
import { replacedReleases } from './kustomize.ts';
import { isAutoscaler } from './pod-count.ts';

export const kubernetesReader: SourceReader = {
  accepts: (name, text) => isManifest({ path: name, text }) || isHelmValuesFile({ path: name, text }),
  read(files, around) {
    const { resources, leftOut } = readManifests(files);
    const { sets, leftOut: alternatives } = appliedSets(resources);
    // An overlay is in another folder than the resources that it changes.
    const overlays = resources.filter(({ kind }) => kind === 'Kustomization');
    const found = sets.map((set) => readSet(set, [...set.resources.filter(isAutoscaler), ...overlays], around));
    const workloads = found.flatMap((part) => part.workloads);
    const replaced = overlays.flatMap((overlay) => replacedReleases(overlay, workloads));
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
  { folder, resources }: AppliedSet,
  scalers: readonly KubernetesResource[],
  around: FileAccess,
): ReaderResult {
  const maps = new ConfigMaps(resources);
  const network = `Kubernetes ${folder}`;
  const templates = resources
    .flatMap((resource) => podsOf(resource, scalers) ?? [])
    .filter(({ replicas }) => replicas > 0);
  const services = new Services(resources);
  const ofOperator = resources.filter(isOperatorResource).flatMap((resource) => operatedServices(resource, services));
  const idle = services.idle(templates, ofOperator);
  const containers = templates.flatMap((pods) =>
    podProcessesOf(pods, maps).map((run) => {
      const workload = workloadOf(run, pods, services, idle, network);
      return { pods, run, workload, conf: confOf(run, pods, workload, around) };
    }),
  );
  const operated = readOperated(resources, maps, services, network, around);
  const read = new Set([
    ...containers.flatMap(({ run }) => run.text?.id ?? run.made?.template?.id ?? []),
    ...operated.read,
  ]);
  const known = new Set(containers.map(({ workload }) => placeId(workload)));
  const others = unreadConfigurations(maps, read, scriptTexts(templates, maps), around);
  const knownPods = new Set(containers.map(({ pods }) => pods));
  const unknownPods = templates.filter((pods) => !knownPods.has(pods));
  const hasUnknownReader = unreadConfigurations(maps, read, scriptTexts(unknownPods, maps), around).some(
    ({ isPartial }) => isPartial,
  );
  // Whether an entry is certainly unused. It may be in use if a pod of its role has an unknown configuration, or if its
  // manifest has no connection to these pods.
  const isSpare = ({ path: file, role, isPartial }: FoundConf) => {
    const ofRole = containers.filter(({ run }) => run.role === role);
    // A chart has one ConfigMap with a text for each role, including the roles that it does not deploy.
    if (isPartial === true && ofRole.length === 0) return !hasUnknownReader;
    const isOfThese = ofRole.some(({ workload, conf }) => [workload.path, conf?.path].includes(file));
    return isPartial !== true && isOfThese && ofRole.every(({ conf }) => conf !== null);
  };
  return {
    confs: [
      ...containers.flatMap(({ conf }) => conf ?? []),
      ...operated.confs,
      ...others.filter((conf) => !isSpare(conf)),
    ],
    workloads: [...containers.map(({ workload }) => workload), ...operated.workloads],
    scripts: containers.flatMap(({ pods, workload }) => scriptsOf(pods, workload, maps)),
    auxiliaryFiles: maps.all.flatMap(({ map }) => accountsIn(map)),
    leftOut: [
      ...others.filter(isSpare).map(({ path: file, within, line = 1, role, isPartial }) => ({
        path: file,
        line,
        why: `${within ?? 'it'} is unused: ${isPartial ? `no container runs a ${role}` : `no container mounts it, and every ${role} container has another configuration`}`,
      })),
      ...containers.flatMap(({ run, workload, conf }) =>
        conf === null ? withoutText(run, workload) : run.program === null ? guessedStart(workload) : [],
      ),
      ...templates.flatMap((pods) => unclear(pods, known, maps)),
    ],
  };
}

function readOperated(
  resources: readonly KubernetesResource[],
  maps: ConfigMaps,
  services: Services,
  network: string,
  around: FileAccess,
) {
  const operated = resources.filter(isOperatorResource);
  const brokers = operated
    .filter(({ kind }) => kind === 'Broker')
    .map((broker) => ({ broker, common: commonText(broker, maps) }));
  return {
    read: brokers.flatMap(({ common }) => (common === null ? [] : textId(common.map, common.name))),
    workloads: operated.map((resource) => operatedWorkload(resource, maps, services, network)),
    confs: brokers.flatMap(({ broker, common }) => {
      const nothing = { path: broker.path, within: broker.name, line: broker.line, pairs: [] };
      return operatedBrokers(
        broker,
        common === null ? nothing : sourceOfEntry(common, around),
        resources,
        maps,
        services,
        network,
      );
    }),
  };
}

function unclear(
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
    const words = wordsOf(container).map(({ text }) => text ?? '');
    const paths = container.at('volumeMounts').items.map((mount) => mount.at('mountPath').text ?? '');
    // A sidecar shares the name of its pod's server.
    const name = spec.at('containers').items.length === 1 ? resource.name : (container.at('name').text ?? '');
    return unknownProgramIn({ ...place, name, image, words, paths, replicas, sources: [resource.path], scriptAt });
  });
}

const placeId = ({ path: file, line }: FileLocation) => `${file}:${line}`;

/** Reports a server whose configuration is unavailable, for example because its image or a script generates it. */
function withoutText({ role, program }: PodProcess, workload: Workload): ReaderResult['leftOut'] {
  const { name, path: file, line } = workload;
  if (startsNoProgram(workload)) return [];
  const what = program?.conf
    ? `${program.conf}, which is neither in a ConfigMap here nor among these files`
    : 'a configuration generated by its image or a script';
  return role === 'proxy' ? [] : [{ path: file, line, why: `${name} reads ${what}`, isUnresolved: true }];
}
