import { createHash } from 'node:crypto';
import path from 'node:path';

/** Identifies one scenario of a run. Each row of an outline has its own line. */
export interface ScenarioLocation {
  readonly uri: string;
  readonly line: number;
  readonly name: string;
}

/**
 * Returns the evidence folder of a scenario, relative to the run's folder. The folder's name is readable, and is unique
 * for each feature file and line. A rerun's evidence goes into a subfolder of the first run's folder.
 */
export function scenarioEvidenceFolder({ uri, line, name }: ScenarioLocation, isRerun = false): string {
  const feature = path.basename(uri, '.feature');
  const title = name.replaceAll(/[^\w]+/g, '-').slice(0, 80);
  // Add a hash of the path for a user's feature file, because users may have feature files with the same name in
  // several folders.
  const suffix = uri.startsWith('features/') ? '' : `-${createHash('sha256').update(uri).digest('hex').slice(0, 6)}`;
  return path.posix.join('scenarios', `${feature}-${line}-${title}${suffix}`, isRerun ? 'again' : '');
}

/** The evidence file that lists the keys that an operator changed in a running process. */
export function liveConfigChangesFileName(process: string): string {
  return `${process}.live.conf`;
}
