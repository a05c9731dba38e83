import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';

function ofVolume({ role, replicas, mounts, pods }: Workload): Diagnostic[] {
  if (pods === undefined || (role !== 'broker' && role !== 'controller')) return [];
  const kept = mounts.find(({ kind, target }) => (kind === 'volume' || kind === 'file') && !/logs?\/?$/.test(target));
  if (kept === undefined) return [];
  const place = { file: { path: kept.path }, line: kept.line };
  if (replicas > 1 && kept.isShared) {
    return [
      {
        ...place,
        case: 'one-volume',
        text: `${replicas} ${role} pods share the volume claim mounted at ${kept.target}`,
        places: [pods.size],
      },
    ];
  }
  if (!pods.overlaps || replicas > 1) return [];
  const { path, line } = pods.size;
  return [
    {
      case: 'overlap',
      file: { path },
      line,
      text: `a Deployment starts the new ${role} before the old one has stopped, on the same volume`,
    },
  ];
}

/** Reports a missing brokerName in a Deployment. It defaults to the pod's name, which changes at every restart. */
function ofName(broker: ConfFile): Diagnostic[] {
  const { workload } = broker.facts;
  const pods = workload?.pods;
  const reads = workload?.command?.words ?? [];
  if (pods?.resource !== 'Deployment' || reads.length === 0 || broker.given('brokerName') !== undefined) return [];
  if (broker.facts.isPartial) return [];
  const isKept = workload!.mounts.some(({ kind }) => kind === 'volume' || kind === 'file');
  if (!isKept) return [];
  const { path, line } = broker.place('brokerName');
  return [
    {
      case: 'name',
      file: { path },
      line,
      text: "brokerName is not set, and a Deployment's pods get a new name each time they are created",
    },
  ];
}

export const rule: Rule = {
  title: 'A broker has a stable name and exclusive use of its store',
  cases: {
    'one-volume': {
      severity: 'error',
      finds: 'several pods that share one volume claim for their data',
      consequence: 'The first pod locks the store; every other pod exits with "Lock failed,MQ already started".',
      remedy:
        "Check which broker's messages are on the claim. Only that broker can keep it. Give the others their own volumes from the volumeClaimTemplates of a StatefulSet.",
      reason: 'A broker locks the file `lock` in its store for as long as it runs.',
      proof: 'claims exist only in Kubernetes',
    },
    overlap: {
      severity: 'warning',
      finds: 'a Deployment with a volume and a rolling update',
      consequence:
        'At each update the new pod finds the store locked, and exits with "Lock failed,MQ already started". With a readiness probe, the old pod never stops, and the update hangs.',
      remedy: 'Set strategy: { type: Recreate }, or use a StatefulSet.',
      reason: 'A broker locks the file `lock` in its store for as long as it runs.',
      proof: 'updates of a Deployment exist only in Kubernetes',
    },
    name: {
      severity: 'warning',
      finds: 'a broker without brokerName in a Deployment',
      consequence:
        "After each restart clients see a different broker. Consumers in broadcast mode start over, and in controller mode the store no longer matches the broker's name.",
      remedy: 'Check the current name with mqadmin clusterList, and set brokerName to it.',
      reason: 'Without brokerName, a broker uses its host name, which is the pod name.',
      proof: 'names of pods exist only in Kubernetes',
    },
  },
  check: ({ workloads, brokers }) => [...workloads.flatMap(ofVolume), ...brokers.flatMap(ofName)],
};
