import { lstatSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { beginningOf, nestedRun, signatures } from '../results-layout.ts';

/** Whether a folder is the result folder of an earlier version of Switchlab, which wrote no marker file. */
export function isUnmarkedResultFolder(folder: string): boolean {
  if (Object.entries(signatures).some(([name, begins]) => begins.test(beginningOf(path.join(folder, name)))))
    return true;
  // The run may have exited before it wrote a file with a signature.
  const names = readdirSync(folder);
  const begins = (name: string) => beginningOf(path.join(folder, name));
  const controllers = names.includes('new-controllers') ? subfoldersOf(path.join(folder, 'new-controllers')) : [];
  return (
    (names.includes('lock') && begins('lock') === 'lock' && names.every(isLeftByEarlyExit)) ||
    names.some((name) => name.endsWith('.conf') && begins(name).includes(`${folder}/site-`)) ||
    names.some((name) => /^run-\w+\.feature$/.test(name) && begins(name).startsWith('Feature: Campaign\n')) ||
    controllers.some((host) =>
      /^controllerDLegerGroup=controllers$/m.test(begins(`new-controllers/${host}/controller.conf`)),
    )
  );
}

function isLeftByEarlyExit(name: string): boolean {
  return /^(?:lock|(?:links|toxiproxy)\.log)$/.test(name) || nestedRun.test(`${name}/`);
}

function subfoldersOf(folder: string): string[] {
  return lstatSync(folder).isDirectory() ? readdirSync(folder) : [];
}
