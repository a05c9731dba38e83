import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { patchBaseRelease, sourcePatches } from '../../model/known-issues/patches.ts';
import { commitAll, git } from './checkout.fixture.ts';
import { directivesByFile } from './edits.ts';
import { importPatchSeries } from './import-series.ts';

const skip = await skipWithout('java', 'javac', 'mvn');

test('the exported series is imported unchanged, and gives the sources of git after a rebase', { skip }, async () => {
  await using folder = await temporaryFolder();
  const checkout = path.join(folder.path, 'checkout');
  const fixes = path.join(folder.path, 'fixes');
  cpSync(path.join(projectRoot, 'matrix/fixes'), fixes, { recursive: true });
  for (const module of new Set(sourcePatches().flatMap(({ modules }) => modules))) {
    const cwd = path.join(checkout, module, 'src/main/java');
    mkdirSync(cwd, { recursive: true });
    const artifact = `-Dartifact=org.apache.rocketmq:rocketmq-${module}:${patchBaseRelease}:jar:sources`;
    await execa('mvn', ['-B', '-q', 'dependency:copy', artifact, '-DoutputDirectory=.'], { cwd: folder.path });
    await execa('jar', ['xf', path.join(folder.path, `rocketmq-${module}-${patchBaseRelease}-sources.jar`)], { cwd });
  }
  await git(checkout, 'init', '-b', 'release');
  await commitAll(checkout, 'Release');
  await git(checkout, 'switch', '-c', 'series');
  const mbox = path.join(folder.path, 'series.mbox');
  await execa('sh', [path.join(fixes, 'patch.sh'), '--series'], { stdout: { file: mbox } });
  await git(checkout, 'am', mbox);
  assert.deepEqual(importPatchSeries(checkout, 'release', fixes), { written: [], removed: [] });

  await git(checkout, 'switch', 'release');
  const names = new Set(sourcePatches().flatMap(({ code }) => Array.from(directivesByFile(code).keys())));
  const next = Array.from(names, (name) => {
    const file = path.join(checkout, name.split('/')[0]!, 'src/main/java/org/apache/rocketmq', name);
    return { name, file, input: `// The next release moves every line.\n${readFileSync(file, 'utf8')}` };
  });
  for (const { file, input } of next) writeFileSync(file, input);
  await commitAll(checkout, 'Next release');
  await git(checkout, 'rebase', 'release', 'series');
  const { written } = importPatchSeries(checkout, 'release', fixes);
  assert.equal(written.length, sourcePatches().length);
  for (const { name, file, input } of next) {
    const args = ['-v', `file=${name}`, '-f', 'apply-edits.awk', ...written, '-'];
    const { stdout } = await execa('awk', args, { cwd: fixes, input });
    assert.equal(stdout.trimEnd(), readFileSync(file, 'utf8').trimEnd(), name);
  }
});
