import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';

/**
 * Writes a target file that starts each of the reference servers through a script, and returns its path.
 * @param before the shell commands that precede each start. `$HOME` is the server's folder
 */
export function scriptedTarget(folder: string, before: string): string {
  const script = path.join(folder, 'server.sh');
  writeFileSync(script, `${before}\nexec '${process.execPath}' "$@"\n`);
  const text = readFileSync(path.join(projectRoot, 'configs/targets/wrapped-reference.yaml'), 'utf8');
  const file = path.join(folder, 'mine.yaml');
  writeFileSync(file, text.replaceAll(': [node, ', `: [sh, '${script}', `).replaceAll('{here}/../..', projectRoot));
  return file;
}
