// Pastes the command of an election, with a program that prints the recorded output of Apache's mqadmin.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from '../testing/containers.fixture.ts';
import { planFile, review } from '../testing/procedures/procedures.fixture.ts';

const golden = path.join(projectRoot, 'golden/tools/mqadmin-pair-5.3.3.json');
const { getSyncStateSet } = JSON.parse(readFileSync(golden, 'utf8')) as { readonly getSyncStateSet: string };

test('the command of an election looks up the id of its broker, and passes none for a broker that is not in sync', async () => {
  const { written } = await review('embedded', { plan: planFile('good-embedded-rolling') });
  const [line] = /^.*electMaster.*$/m.exec(String(written.get('window.md')))!;
  await using folder = await temporaryFolder();
  const electedWith = async (record: string) => {
    const program = 'if [ "$1" = getSyncStateSet ]; then cat record; else echo "#BrokerMasterAddr id=$9"; fi';
    writeFiles(folder.path, { 'bin/mqadmin': program, record });
    return (await execa('sh', ['-c', line], { cwd: folder.path })).stdout.split('id=')[1];
  };
  const withSlave = getSyncStateSet.replace('127.0.0.1:20204', '192.0.2.32:10911');
  assert.equal(await electedWith(withSlave), '1');
  assert.equal(await electedWith(getSyncStateSet.replaceAll('127.0.0.1:20208', '192.0.2.32:10911')), '2');
  assert.equal(await electedWith(withSlave.replaceAll('\nInSyncReplica', '\nNotInSyncReplica')), '');
  assert.equal(await electedWith(getSyncStateSet), '');
});
