import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { distributionHosts, type Releases } from './distribution.fixture.ts';
import { dockerHosts } from './docker.fixture.ts';
import { systemd } from './systemd.fixture.ts';
import type { UpgradeToExecute } from './execution.fixture.ts';

export type Sample = Omit<UpgradeToExecute, 'misprint' | 'work'>;

const beside = (folder: string) => path.join(import.meta.dirname, folder);
const composeHosts = { mq1: '10.0.0.11', mq2: '10.0.0.12', mq3: '10.0.0.13' };
const controllers = { 'controllers/mq1': '10.0.0.11', 'controllers/mq2': '10.0.0.12', 'controllers/mq3': '10.0.0.13' };

/** Two groups on three machines with Docker Compose. */
export const withCompose: Sample = {
  files: beside('three-hosts'),
  setUp: dockerHosts(composeHosts),
  asked: ['mq1', 'mq2', 'mq3', '--plan', 'fixed-roles'],
};

/** Two groups on three machines with Docker Compose, migrating to controller mode. */
export const composeToControllerMode: Sample = {
  files: beside('three-hosts'),
  setUp: dockerHosts({ ...composeHosts, ...controllers }),
  asked: ['mq1', 'mq2', 'mq3', '--add', 'controllers', '--goal', 'controller-mode'],
  sendsDelayed: true,
};

/** Three groups with fixed roles, each process on a machine with an unpacked distribution. */
export const withDistributions: Sample = {
  ...shipped('production-4.9', { old: '4.9.7', new: '5.3.3' }),
  asked: ['.', '--plan', 'fixed-roles'],
};

/** Groups in controller mode, on machines with unpacked distributions. */
export const distributionsInControllerMode: Sample = {
  ...shipped('production', { old: '5.2.0', new: '5.3.3' }),
  asked: ['.', '--plan', 'elected-roles'],
  releases: ['5.2.0', '5.3.3'],
};

/** One group on two machines with systemd units. */
export const withSystemd: Sample = {
  files: beside('units'),
  setUp: systemd({ mq1: '10.0.0.11', mq2: '10.0.0.12' }),
  asked: ['mq1', 'mq2', '--plan', 'fixed-roles'],
};

function shipped(name: string, releases: Releases): Pick<Sample, 'files' | 'setUp'> {
  return onDistributions(path.join(projectRoot, 'configs/samples', name), releases);
}

/** Places each configuration file of a folder on the host named in its header comment. */
export function onDistributions(files: string, releases: Releases): Pick<Sample, 'files' | 'setUp'> {
  const hostOf = (file: string) => / on (\S+)$/m.exec(readFileSync(path.join(files, file), 'utf8'))![1]!;
  const confs = globSync('*.conf', { cwd: files }).toSorted();
  return { files, setUp: distributionHosts(Object.fromEntries(confs.map((file) => [file, hostOf(file)])), releases) };
}
