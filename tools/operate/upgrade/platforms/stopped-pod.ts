import path from 'node:path';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { CommandPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { mountAbove } from '../../../model/deployment/place-on-machine.ts';
import type { Mount } from '../../../model/deployment/platforms/workload.ts';
import type { DeployedServer } from '../site/server.ts';
import { imageIn } from './images.ts';
import { kubectl } from './kubectl.ts';

const name = 'store-check';
const mountPath = '/volume';
const placeholder = '<nodeSelector>';
const topicsFile = '/config/topics.json';

/**
 * Runs a script in the store of a pod that is gone, in a temporary pod that mounts its volume for reading. Undefined if
 * the store is neither on a claim nor on a folder of the node that the files show.
 */
export function inStoppedPodStore(
  server: DeployedServer,
  pod: string,
  store: string,
  script: string,
): CommandPart | undefined {
  const { workload } = server.container!;
  const mount = mountAbove(store, workload.mounts);
  const volume = mount && volumeOf(mount, pod, server);
  if (mount === undefined || volume === undefined) return undefined;
  const isOnNode = 'hostPath' in volume;
  // A subPath can put the store anywhere on the claim. If there is not exactly one, `cd` fails.
  const pattern = shellQuoted(path.posix.join('*', path.posix.relative(mount.target, store), topicsFile));
  const search = `find ${mountPath} -maxdepth 7 -path ${pattern} ! -path '*.kept/*' ! -path '*-dledger/*' 2>/dev/null`;
  // kubectl shows nothing that is printed before it has attached.
  const whole = `sleep 3; file=$(${search}); [ -f "$file" ] && cd "\${file%${topicsFile}}" && ${script}`;
  const image = imageIn(workload);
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
  // The runbook asks for a nodeSelector before the first step.
  const { resource, owner } = workload.pods!;
  const selector = 'jsonpath={.spec.template.spec.nodeSelector}';
  const { argv: query } = kubectl(server, 'get', `${resource.toLowerCase()}/${owner}`, '-o', selector);
  return { ...run, lookups: [{ placeholder, query }] };
}

function volumeOf({ claimTemplate, claimName, kind, source }: Mount, pod: string, { container }: DeployedServer) {
  if (claimTemplate !== undefined) return { persistentVolumeClaim: { claimName: `${claimTemplate}-${pod}` } };
  if (claimName !== undefined) return { persistentVolumeClaim: { claimName } };
  // The operator keeps the stores of all its brokers below one folder.
  if (kind !== 'file' || container!.workload.kind === 'operator') return undefined;
  return { hostPath: { path: source, type: 'Directory' } };
}
