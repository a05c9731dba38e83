import { availableParallelism, cpus, totalmem } from 'node:os';
import { execaSync } from 'execa';
import { isInstalledPackage, projectRoot } from '../../base/paths/project-root.ts';
import { countWithNoun } from '../../base/text/units.ts';

/** Files that publishing a run changes. They do not affect how scenarios run. */
const records = ['matrix/results', 'matrix/*.ndjson', 'matrix/violations/*.ndjson', '*.md'];

/**
 * The commit of a checkout, with `-dirty` if a tracked file outside `records` was changed. Null for a package, or
 * without git.
 */
export function switchlabCommit(root = projectRoot): string | null {
  if (isInstalledPackage) return null;
  const git = (...args: string[]) => execaSync('git', ['--git-dir=.git', ...args], { cwd: root, reject: false });
  const head = git('rev-parse', '--short=8', 'HEAD');
  if (head.failed) return null;
  const isDirty = git('diff', '--quiet', 'HEAD', '--', ...records.map((record) => `:!${record}`)).failed;
  return isDirty ? `${head.stdout}-dirty` : head.stdout;
}

/** Describes this machine, for example `2 cores of AMD EPYC 7B13, 24 GiB, linux x64`. */
export function hardwareText(): string {
  const model = cpus()[0]?.model.replaceAll(/\s+/g, ' ').trim();
  const cores = `${countWithNoun(availableParallelism(), 'core')}${model ? ` of ${model}` : ''}`;
  return `${cores}, ${Math.round(totalmem() / 2 ** 30)} GiB, ${process.platform} ${process.arch}`;
}
