import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import type { DryRun } from './dry-run.fixture.ts';

export const presentCluster = path.join(projectRoot, 'configs/samples/systemd-4.9');
export const embeddedControllers = path.join(projectRoot, 'examples/embedded-controllers');
export const newNamesrv = {
  add: [path.join(projectRoot, 'examples/new-nameserver')],
  host: [`${path.join(projectRoot, 'examples/new-nameserver/mq5/namesrv.conf')}=10.20.1.15`],
};
export const replacingNamesrv = path.join(projectRoot, 'examples/replace-nameserver-plan.yaml');
export const planCase = (name: string): string => path.join(import.meta.dirname, '../plan/cases', `${name}.yaml`);

export interface RunResult {
  readonly conclusion: string;
  readonly procedure: string;
  readonly notes: readonly string[];
  readonly warnings: readonly { readonly rule: string; readonly remedy: string }[];
}

export const stepsOf = ({ written }: DryRun): StepsFile['steps'] =>
  (JSON.parse(String(written.get('steps.json'))) as StepsFile).steps;
export const resultOf = ({ printed }: DryRun): RunResult =>
  JSON.parse(printed.slice(printed.lastIndexOf('\n{'))) as RunResult;
export const rulesOf = (run: DryRun): string[] => resultOf(run).warnings.map(({ rule }) => rule);

/** Leaves in `folder` what the hosts have after a window: the given files, with those of `new-conf` copied over them. */
export function filesAfterWindow(folder: string, given: readonly string[], { written }: Pick<DryRun, 'written'>): void {
  for (const source of given) cpSync(source, folder, { recursive: true });
  for (const [name, bytes] of written) {
    if (!name.startsWith('new-conf/')) continue;
    const file = path.join(folder, name.slice('new-conf/'.length));
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
}
