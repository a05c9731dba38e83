import { createHash } from 'node:crypto';
import path from 'node:path';

/** What names one scenario of a run: an outline row has a line of its own. */
export interface ScenarioPlace {
  readonly uri: string;
  readonly line: number;
  readonly name: string;
}

/** Evidence folder of one scenario below the run's: readable, unique by feature file and line. */
export function evidenceFolder({ uri, line, name }: ScenarioPlace): string {
  const feature = path.basename(uri, '.feature');
  const title = name.replaceAll(/[^\w]+/g, '-').slice(0, 80);
  // Users may have features of one name in several folders.
  const own = uri.startsWith('features/') ? '' : `-${createHash('sha256').update(uri).digest('hex').slice(0, 6)}`;
  return path.posix.join('scenarios', `${feature}-${line}-${title}${own}`);
}

/** File of an evidence folder with the keys that an operator changed in a running process. */
export function liveChangesFile(process: string): string {
  return `${process}.live.conf`;
}
