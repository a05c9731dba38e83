import { inControllerMode } from '../../../model/deployment/deployment.ts';
import type { DeployedServer } from '../site/server.ts';

/** The names that the RocketMQ operator gives a server's StatefulSet and pod. */
export function statefulSetAndPodNames({ role, container, file }: DeployedServer): [set: string, pod: string] {
  const { workload, index } = container!;
  const { owner } = workload.pods!;
  if (role !== 'broker') return [owner, `${owner}-${index}`];
  const [, group, id] = /-(\d+)-(\d+)$/.exec(workload.name)!;
  const replica = id === '0' ? 'master' : `replica-${id}`;
  const set = `${owner}-${group}-${inControllerMode(file) ? index : replica}`;
  return [set, `${set}-0`];
}
