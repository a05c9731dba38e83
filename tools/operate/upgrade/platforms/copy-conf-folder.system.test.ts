import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { copyAccountsParts } from './copy-conf-folder.ts';

test('copying the accounts replaces those of the new release, and no other file', async () => {
  await using folder = await temporaryFolder();
  const homes = { old: path.join(folder.path, 'old release'), new: path.join(folder.path, 'new') };
  const names = ['plain_acl.yml', 'acl/billing.yml', 'broker.conf'];
  for (const [release, home] of Object.entries(homes)) {
    mkdirSync(path.join(home, 'conf/acl'), { recursive: true });
    for (const name of names) writeFileSync(path.join(home, 'conf', name), release);
  }
  const [part] = copyAccountsParts(sampleServers(['production-4.9'])[0]!, homes, [])!;
  assert.ok(part?.kind === 'command');
  await execa(part.argv[0]!, part.argv.slice(1));
  const contents = names.map((name) => readFileSync(path.join(homes.new, 'conf', name), 'utf8'));
  assert.deepEqual(contents, ['old', 'old', 'new']);
});
