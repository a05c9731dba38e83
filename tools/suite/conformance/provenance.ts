import { availableParallelism, cpus, totalmem } from 'node:os';
import { execaSync } from 'execa';
import { isPackage, projectRoot } from '../../base/paths/project-root.ts';
import { counted } from '../../base/text/units.ts';

/** The commit of this checkout, with `-dirty` if a tracked file was changed. Null for a package, or without git. */
export function switchlabCommit(): string | null {
  if (isPackage) return null;
  const args = ['--git-dir=.git', 'describe', '--always', '--dirty', '--abbrev=8', '--exclude=*'];
  const { failed, stdout } = execaSync('git', args, { cwd: projectRoot, reject: false });
  return failed ? null : stdout;
}

/** For example `2 cores of AMD EPYC 7B13, 24 GiB, linux x64`. */
export function hardwareText(): string {
  const model = cpus()[0]?.model.replaceAll(/\s+/g, ' ').trim();
  const cores = `${counted(availableParallelism(), 'core')}${model ? ` of ${model}` : ''}`;
  return `${cores}, ${Math.round(totalmem() / 2 ** 30)} GiB, ${process.platform} ${process.arch}`;
}
