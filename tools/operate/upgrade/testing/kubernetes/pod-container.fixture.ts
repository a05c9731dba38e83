import path from 'node:path';
import type { SimulatedService } from '../stand-ins/compose-file.fixture.ts';
import { namespaceOf, type Pod, type PodContainer } from './objects.fixture.ts';
import type { PodVolumes } from './pod-volumes.fixture.ts';

/** Returns the image, command, environment and mounts with which a kubelet starts the only container of a pod. */
export function containerOf(pod: Pod, volumes: PodVolumes): SimulatedService {
  const { name } = pod.metadata;
  if (pod.spec.containers.length !== 1) throw new Error(`The test's kubelet runs one container, and ${name} has more.`);
  const { image, command = [], args = [], env = [], volumeMounts = [] } = pod.spec.containers[0]!;
  const environment: Record<string, string> = {};
  // Kubernetes expands only the variables of `env`. Any other reference, such as `$(HOSTNAME)`, stays as it is.
  const expanded = (text: string) => text.replaceAll(/\$\((\w+)\)/g, (all, key: string) => environment[key] ?? all);
  for (const variable of env) environment[variable.name] = expanded(valueOf(variable, pod));
  const mounts = volumeMounts.map((mount) => {
    const volume = pod.spec.volumes!.find((volume) => volume.name === mount.name)!;
    return { source: path.join(volumes.folderOf(pod, volume), mount.subPath ?? ''), target: mount.mountPath };
  });
  const words = afterShell([...command, ...args].map(expanded), { HOSTNAME: name, ...environment });
  return { name, image, command: words, environment, mounts, ports: [] };
}

function valueOf({ name, value = '', valueFrom }: NonNullable<PodContainer['env']>[number], pod: Pod): string {
  if (valueFrom === undefined) return value;
  if (valueFrom.fieldRef?.fieldPath === 'metadata.name') return pod.metadata.name;
  if (valueFrom.fieldRef?.fieldPath === 'metadata.namespace') return namespaceOf(pod);
  throw new Error(`The test's kubelet cannot read the source of the variable ${name}.`);
}

/** Returns the words of the one simple command that `sh -c` runs. Any other command is returned unchanged. */
function afterShell(words: readonly string[], variables: Readonly<Record<string, string>>): readonly string[] {
  if (words[0] !== 'sh' || words[1] !== '-c') return words;
  const line = words[2]!.replace(/^exec /, '').replaceAll(/\$\{?(\w+)\}?/g, (_, key: string) => variables[key] ?? '');
  return line.split(' ');
}
