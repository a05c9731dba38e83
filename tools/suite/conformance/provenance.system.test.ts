import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { switchlabCommit } from './provenance.ts';

test('changed code marks the commit as dirty, and recorded results do not', async () => {
  await using folder = await temporaryFolder();
  const git = (...args: string[]) => execFileSync('git', args, { cwd: folder.path, encoding: 'utf8' });
  const change = (file: string) => {
    mkdirSync(path.dirname(path.join(folder.path, file)), { recursive: true });
    appendFileSync(path.join(folder.path, file), 'line\n');
  };
  const records = ['matrix/results/5.5.1.ndjson', 'matrix/failovers.ndjson', 'docs/causes/one.md'];
  assert.equal(switchlabCommit(folder.path), null);
  for (const file of [...records, 'matrix/fixes/one.btm']) change(file);
  git('init', '-q');
  git('add', '.');
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '-qm', 'First', '--no-gpg-sign');
  const commit = git('rev-parse', 'HEAD').slice(0, 8);

  for (const file of records) change(file);
  assert.equal(switchlabCommit(folder.path), commit);
  change('matrix/fixes/one.btm');
  assert.equal(switchlabCommit(folder.path), `${commit}-dirty`);
});
