import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { DryRun } from './dry-run.fixture.ts';

export const presentCluster = path.join(projectRoot, 'configs/samples/systemd-4.9');
export const embeddedControllers = path.join(projectRoot, 'examples/embedded-controllers');

/** Leaves in `folder` what the hosts have after a window: the given files, with those of `new-conf` copied over them. */
export function filesAfterWindow(folder: string, given: readonly string[], { written }: DryRun): void {
  for (const source of given) cpSync(source, folder, { recursive: true });
  for (const [name, bytes] of written) {
    if (!name.startsWith('new-conf/')) continue;
    const file = path.join(folder, name.slice('new-conf/'.length));
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
}
