import { readFileSync } from 'node:fs';
import path from 'node:path';
import { isInstalledPackage, projectRoot } from '../base/paths/project-root.ts';

export function versionText(): string {
  const file = path.join(projectRoot, isInstalledPackage ? '../package.json' : 'package.json');
  const { version } = JSON.parse(readFileSync(file, 'utf8')) as { version: string };
  return `Switchlab ${version}, Node.js ${process.version}`;
}
