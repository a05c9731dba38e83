import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { recordFilePatterns } from '../../model/known-issues/record-lines.ts';

/** Increase this in the commit that converts the records to a new format. */
const recordFormat = 3;

const git = (...args: string[]) => execaSync('git', args, { cwd: projectRoot, lines: true }).stdout;
const skip = !existsSync(path.join(projectRoot, '.git')) && 'needs a git checkout';

/** The lines of a file of records. If the file is gone, its records may be in a file of that name in another folder. */
function presentLinesOf(file: string): string[] {
  const namesakes = git('ls-files', '--', ...recordFilePatterns).filter(
    (other) => path.basename(other) === path.basename(file),
  );
  const place = [file, ...namesakes].map((name) => path.join(projectRoot, name)).find((name) => existsSync(name));
  return place === undefined ? [] : readFileSync(place, 'utf8').split('\n');
}

/** The lines that a file had in a commit, and has less often now. */
function removedSince(commit: string, file: string): string[] {
  const present = Map.groupBy(presentLinesOf(file), (line) => line);
  return git('show', `${commit}:${file}`).filter((line) => present.get(line)?.pop() === undefined);
}

test('no committed record has been deleted or edited', { skip }, () => {
  const conversions = git('log', `-Gconst recordFormat = ${recordFormat};`, '--format=%H', '--', import.meta.filename);
  const first = conversions.at(-1) ?? 'HEAD';
  const commits = git('rev-list', `${first}..HEAD`, '--', ...recordFilePatterns);
  for (const commit of [first, ...commits])
    for (const change of git('diff', '--numstat', '--no-renames', commit, '--', ...recordFilePatterns)) {
      const [, deleted, file] = change.split('\t');
      const remedy = `${file} lacks records of ${commit}. Restore them, and use publish.ts --retract or --correct.`;
      if (deleted !== '0') assert.deepEqual(removedSince(commit, file!), [], remedy);
    }
});
