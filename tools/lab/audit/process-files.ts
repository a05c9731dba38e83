import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parseAllProperties } from '../../../reference-impl/config/properties.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { ProcessEvidence } from '../judge/credit/issue-evidence.ts';
import { liveConfigChangesFileName } from '../run/evidence-folder.ts';

/**
 * Reads the settings of each process from a scenario's evidence folder. A process's logs are read when they are first
 * needed.
 */
export function readProcessEvidence(folder: string): ProcessEvidence[] {
  // A name can contain dots, because a rehearsal names its processes after the user's files and addresses.
  const stems = globSync('*.conf', { cwd: folder }).map((file) => path.basename(file, '.conf'));
  const liveFiles = new Set(stems.map(liveConfigChangesFileName));
  const names = stems.filter((stem) => !liveFiles.has(`${stem}.conf`));
  const read = (file: string) => readFileSync(path.join(folder, file), 'utf8');
  const settingsIn = (file: string): Settings =>
    Object.fromEntries(parseAllProperties(read(file)).map(({ key, value }) => [key, value.trim()]));
  return names.map((name) => {
    const inFile = settingsIn(`${name}.conf`);
    const live = existsSync(path.join(folder, liveConfigChangesFileName(name)))
      ? [settingsIn(liveConfigChangesFileName(name))]
      : [];
    let logs: readonly string[] | undefined;
    return {
      name,
      settings: [inFile, ...live.map((changes) => Object.assign({}, inFile, changes))],
      logs: () => (logs ??= globSync([`${name}.log`, `${name}-logs/**/*.log`], { cwd: folder }).map(read)),
    };
  });
}
