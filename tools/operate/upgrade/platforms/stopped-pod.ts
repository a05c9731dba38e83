import path from 'node:path';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { CommandPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { mountContaining } from '../../../model/deployment/place-on-machine.ts';
import type { Mount } from '../../../model/deployment/platforms/workload.ts';
import type { DeployedServer } from '../site/server.ts';
import { workloadImage } from './images.ts';
import { kubectl } from './kubectl.ts';

const name = 'store-check';
const mountPath = '/volume';
const placeholder = '<nodeSelector>';
const topicsFile = '/config/topics.json';

/**
 * Returns a command that runs a script in the store of a deleted pod, using a temporary pod that mounts the volume
 * read-only. Returns undefined unless the files show that the store is on a volume claim or in a folder of the node.
 */
export function inStoppedPodStore(
  server: DeployedServer,
  pod: string,
  store: string,
  script: string,
): CommandPart | undefined {
  const { workload } = server.container!;
  const mount = mountContaining(store, workload.mounts);
  const volume = mount && volumeOf(mount, pod, server);
  if (mount === undefined || volume === undefined) return undefined;
  const isOnNode = 'hostPath' in volume;
  // Search the volume for the store, because a subPath can put it anywhere on the claim. If the search does not find
  // exactly one store, `cd` fails.
  const pattern = shellQuoted(path.posix.join('*', path.posix.relative(mount.target, store), topicsFile));
  const search = `find ${mountPath} -maxdepth 7 -path ${pattern} ! -path '*.kept/*' ! -path '*-dledger/*' 2>/dev/null`;
  // Sleep first, because kubectl does not show output that is printed before it has attached.
  const whole = `sleep 3; file=$(${search}); [ -f "$file" ] && cd "\${file%${topicsFile}}" && ${script}`;
  const image = workloadImage(workload);
  const spec = {
    containers: [
      { name, image, stdin: true, command: ['sh', '-c', whole], volumeMounts: [{ name, mountPath, readOnly: true }] },
    ],
    volumes: [{ name, ...volume }],
    ...(isOnNode && { nodeSelector: placeholder }),
  };
  const overrides = JSON.stringify({ spec }).replace(`"${placeholder}"`, placeholder);
  const run = kubectl(
    server,
    'run',
    name,
    '--rm',
    '-i',
    '--restart=Never',
    `--image=${image}`,
    `--overrides=${overrides}`,
  );
  if (!isOnNode) return run;
  // Look up the workload's nodeSelector, so that the temporary pod runs on the node that has the folder. The runbook
  // asks the operator to set a nodeSelector before the first step.
  const { resource, owner } = workload.pods!;
  const selector = 'jsonpath={.spec.template.spec.nodeSelector}';
  const { argv: query } = kubectl(server, 'get', `${resource.toLowerCase()}/${owner}`, '-o', selector);
  return { ...run, lookups: [{ placeholder, query }] };
}

function volumeOf({ claimTemplate, claimName, kind, source }: Mount, pod: string, { container }: DeployedServer) {
  if (claimTemplate !== undefined) return { persistentVolumeClaim: { claimName: `${claimTemplate}-${pod}` } };
  if (claimName !== undefined) return { persistentVolumeClaim: { claimName } };
  // A host folder cannot be used with the RocketMQ operator, which keeps the stores of all its brokers below one
  // folder.
  if (kind !== 'file' || container!.workload.kind === 'operator') return undefined;
  return { hostPath: { path: source, type: 'Directory' } };
}
