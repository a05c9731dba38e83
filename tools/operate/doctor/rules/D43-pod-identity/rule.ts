import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { inControllerMode, hasEmbeddedController } from '../../../../model/deployment/deployment.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';

/**
 * Returns the key that identifies the server, for which each pod needs a different value; null if the pods may be
 * identical.
 */
function perPodIdentityKey(file: ConfFile): string | null {
  if (file.role === 'controller' || hasEmbeddedController(file))
    return file.text('controllerType') === 'jRaft' ? 'jRaftServerId' : 'controllerDLegerSelfId';
  if (file.role !== 'broker' || inControllerMode(file)) return null;
  return file.flag('enableDLegerCommitLog') ? 'dLegerSelfId' : 'brokerName';
}

function findProblems(file: ConfFile): Diagnostic[] {
  const { workload } = file.facts;
  const key = perPodIdentityKey(file);
  // Skip a configuration that a script completes, because the script may give each pod its own value.
  if (!workload?.pods || workload.replicas < 2 || key === null || file.facts.isPartial) return [];
  const given = file.given(key);
  if (given === undefined) return [];
  const { replicas, pods } = workload;
  const id = key === 'brokerName' ? ` with brokerId ${file.text('brokerId')}` : '';
  const name = key === 'brokerName' ? 'broker' : 'member';
  const diagnostic = diagnosticAt(name, file, key, `${replicas} pods share ${key} = ${given.value.trim()}${id}`);
  return [{ ...diagnostic, places: [pods.size] }];
}

/** Reports workloads that share one ConfigMap entry, and so have the same identity. */
function shared(files: readonly ConfFile[]): Diagnostic[] {
  const reading = files.filter(
    ({ facts }) => facts.workload?.kind === 'kubernetes' && facts.within && !facts.isPartial,
  );
  const byText = Map.groupBy(reading, ({ path, facts }) => `${path}:${facts.begins}`);
  return [...byText.values()].flatMap((same) => {
    const [file] = same as [ConfFile, ...ConfFile[]];
    const key = perPodIdentityKey(file);
    const given = key === null ? undefined : file.given(key);
    const workloads = same.flatMap(({ facts }) => facts.workload ?? []);
    if (same.length < 2 || key === null || given === undefined) return [];
    const text = `${key} = ${given.value.trim()} for ${workloads.map(({ name }) => name).join(' and ')}, which share one configuration`;
    const places = workloads.map(({ path, line }) => ({ path, line }));
    return [{ ...diagnosticAt(key === 'brokerName' ? 'broker' : 'member', file, key, text), places }];
  });
}

export const rule: Rule = {
  title: 'Pods share a configuration only if it suits all of them',
  cases: {
    broker: {
      severity: 'error',
      finds: 'several pods that are the same fixed-role broker',
      consequence:
        'Each pod stores its own messages, but all register under the same name and id. Clients see only the one that registered last; the messages of the others cannot be consumed.',
      remedy:
        'Check first which messages each pod has stored on its volume. Then give each broker its own brokerName and its own StatefulSet with replicas: 1. If the pods are meant to be one master and its slaves, use controller mode instead.',
      requirement: 'CTL-PAR-01',
      reason: 'NameServers keep one address for each combination of brokerName and brokerId.',
      proof: 'pods that share a configuration exist only in Kubernetes',
      leadsTo: ['D8/doubled'],
    },
    member: {
      severity: 'error',
      finds: 'several pods that claim to be the same member of a group',
      consequence:
        'All pods claim to be the same member and the other members are missing, so the group never elects a leader.',
      remedy:
        'Give each pod its own entry in the ConfigMap, named after the pod, and start it with -c /conf/$(POD_NAME); POD_NAME comes from fieldRef: metadata.name.',
      requirement: 'CTL-CFG-04',
      proof: { scenario: 'controller-unknown-self-id' },
    },
  },
  check: ({ files }) => [...files.flatMap(findProblems), ...shared(files)],
};
