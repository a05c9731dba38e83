import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { hasEmbeddedController } from '../../../../model/deployment/deployment.ts';
import { mountContaining, normalizedPath } from '../../../../model/deployment/place-on-machine.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Mount, Workload } from '../../../../model/deployment/platforms/workload.ts';
import { controllerFolderName } from '../../../../model/deployment/home-folder.ts';
import { storeFolderKey } from '../../../../model/deployment/data-paths.ts';

/** The folder in the container that holds the process's persistent data; null if unknown. */
function dataFolder(file: ConfFile | undefined, { role, pods }: Workload): string | null {
  const home = pods?.home ?? null;
  const isController = role === 'controller' || (file !== undefined && hasEmbeddedController(file));
  const key = storeFolderKey(isController ? 'controller' : 'broker');
  const given = file?.given(key)?.value.trim() ?? '';
  if (given !== '') return given.startsWith('/') ? normalizedPath(given) : null;
  if (file === undefined || home === null) return null;
  if (!isController) return `${home}/store`;
  return `${home}/${controllerFolderName(file)}`;
}

const isKept = ({ kind }: Mount) => kind === 'volume' || kind === 'file';

function findProblems(workload: Workload, file: ConfFile | undefined): Diagnostic[] {
  const { kind, mounts, path, line } = workload;
  if (kind === 'operator' && mounts[0]?.kind === 'scratch') {
    const [{ path: mountPath, line: mode }] = mounts as [Mount];
    return [
      {
        case: 'operator',
        file: { path: mountPath },
        line: mode,
        text: 'storageMode: EmptyDir keeps the data in the pod',
      },
    ];
  }
  const folder = dataFolder(file, workload);
  const kept = mounts.filter(isKept).map(({ target }) => target);
  const mount = folder === null ? mounts.find(isScratchForData) : mountContaining(folder, mounts);
  if (folder === null ? kept.length > 0 : mount !== undefined && mount.kind !== 'scratch') return [];
  const stores = `the ${workload.role} stores its data in ${folder ?? mount?.target ?? 'its home folder'}`;
  if (mount !== undefined)
    return [{ case: 'scratch', file: { path: mount.path }, line: mount.line, text: `${stores}, which is an emptyDir` }];
  const volumes = `, but the volumes are mounted at ${kept.join(' and ')}`;
  const text = `${stores}${kept.length === 0 ? ', which is not on a volume' : volumes}`;
  return [{ case: kept.length === 0 ? 'none' : 'beside', file: { path }, line, text }];
}

const isScratchForData = ({ kind, target }: Mount) => kind === 'scratch' && /store|data/i.test(target);

const saveFirst =
  'Check first whether you need the current data, because changing the volumes recreates the pods and deletes it. Let consumers finish, and back up store/config.';
const reason = 'Kubernetes keeps only the data on persistent volumes when it recreates a pod.';
const proof = 'volumes of pods exist only in Kubernetes';

export const rule: Rule = {
  title: 'The data of brokers and controllers outlives their pods',
  cases: {
    scratch: {
      severity: 'error',
      finds: 'the data of a broker or controller on an emptyDir',
      consequence:
        'Every update, eviction or node failure replaces the pod and deletes all of its data: messages and offsets, or roles and epochs.',
      remedy: `${saveFirst} Then mount a volume from volumeClaimTemplates there, in a StatefulSet.`,
      reason,
      proof,
    },
    operator: {
      severity: 'error',
      finds: 'storageMode: EmptyDir for a Broker or Controller resource of the operator',
      consequence:
        'Every update, eviction or node failure replaces the pod and deletes all of its data: messages and offsets, or roles and epochs.',
      remedy: `${saveFirst} Then set storageMode: StorageClass, and a storageClassName in volumeClaimTemplates.`,
      reason,
      proof,
    },
    none: {
      severity: 'error',
      finds: 'the data of a broker or controller that is not on a volume',
      losesData: true,
      consequence: 'The data is stored in the container itself, and is lost whenever the container restarts.',
      remedy: `${saveFirst} Then mount a volume from volumeClaimTemplates there, in a StatefulSet.`,
      reason,
      proof,
    },
    beside: {
      severity: 'error',
      finds: 'a volume that is not mounted at the data folder',
      losesData: true,
      consequence:
        'The volume stays empty. The data is stored in the container itself, and is lost whenever the container restarts.',
      remedy: `${saveFirst} Then mount the volume at the data folder.`,
      reason,
      proof,
    },
  },
  check: ({ files, workloads }) => {
    const byWorkload = new Map(files.map((file) => [placeOf(file.facts.workload), file]));
    return workloads
      .filter(({ role, kind }) => kind !== 'compose' && (role === 'broker' || role === 'controller'))
      .flatMap((workload) => findProblems(workload, byWorkload.get(placeOf(workload))));
  },
};

const placeOf = (workload: Workload | null | undefined) => `${workload?.path}:${workload?.line}`;
