import path from 'node:path';
import { shellQuoted } from '../../../base/text/own-command.ts';
import type { CommandPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { mountAbove } from '../../../model/deployment/place-on-machine.ts';
import type { DeployedServer } from '../site/server.ts';
import { imageIn } from './images.ts';
import { kubectl } from './kubectl.ts';

const name = 'store-check';
const mountPath = '/volume';
const topicsFile = '/config/topics.json';

/**
 * Runs a script in the store of a pod that is gone, in a temporary pod that mounts its claim for reading. Undefined if the
 * store is on no claim.
 */
export function inStoppedPodStore(
  server: DeployedServer,
  pod: string,
  store: string,
  script: string,
): CommandPart | undefined {
  const { workload } = server.container!;
  const mount = mountAbove(store, workload.mounts);
  const claimName = mount?.claimTemplate === undefined ? mount?.claimName : `${mount.claimTemplate}-${pod}`;
  if (mount === undefined || claimName === undefined) return undefined;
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
    volumes: [{ name, persistentVolumeClaim: { claimName } }],
  };
  const overrides = `--overrides=${JSON.stringify({ spec })}`;
  return kubectl(server, 'run', name, '--rm', '-i', '--restart=Never', `--image=${image}`, overrides);
}
