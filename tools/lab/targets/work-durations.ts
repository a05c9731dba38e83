import path from 'node:path';
import { z } from 'zod';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { Target } from './target.ts';

const seconds = z.number();
const durations = z.strictObject({
  clusterRow: seconds,
  programRow: seconds,
  startCluster: seconds,
  /** The seconds to start the servers of one plan step, which start together. */
  startServers: seconds,
  stopBroker: seconds,
  wait: seconds,
  checkMessages: seconds,
  killTrial: seconds,
});

export type WorkDurations = Readonly<z.output<typeof durations>>;

/**
 * Returns the recorded durations, in seconds, of work that has no built-in scenario. Any server other than Switchlab's
 * own is assumed to be as fast as Apache's.
 */
export function readWorkDurations(targets: readonly Pick<Target, 'isReference'>[]): WorkDurations {
  const file = path.join(projectRoot, 'matrix/work-durations.yaml');
  const { own: ofReference, apache } = readYaml(file, z.strictObject({ own: durations, apache: durations }));
  return targets.every(({ isReference }) => isReference) ? ofReference : apache;
}
