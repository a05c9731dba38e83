import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** Copies the manual and the files that it links to: everything that the npm package has, except the program. */
export function copyManual(root: string): void {
  const { files, bin } = JSON.parse(readFileSync(path.join(projectRoot, 'package.json'), 'utf8')) as {
    files: string[];
    bin: Record<string, string>;
  };
  const program = new Set(['dist', ...Object.values(bin)]);
  for (const file of files.filter((file) => !program.has(file)))
    cpSync(path.join(projectRoot, file), path.join(root, file), { recursive: true });
}
