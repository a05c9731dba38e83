import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { signatures } from '../diagnosis/signatures.ts';
import { explain } from '../explain.ts';
import { incidentJson } from '../output/json.ts';
import { verboseText } from './text.fixture.ts';

const logs = path.join(import.meta.dirname, 'cases/queue-out-of-step');

test('consume queues that do not match the commit log get a procedure to back up, remove the checkpoint and rebuild', async () => {
  const text = verboseText(await explain([logs], '5.3.3'));
  assert.match(text, /^Symptom: A consume queue does not match the commit log/);
  assert.match(text, /Procedure rebuild-queues: [^.]+\. Tested only for fixed roles /);
  assert.match(text, /cp -aL .*\n.*\n +rm -f "\$STORE\/checkpoint" &&\n.*\n +find "\$STORE\/consumequeue\/" .* rm -r /);
  assert.doesNotMatch(text, /commitLogRecoverMaxNum/);
  assert.match(verboseText(await explain([logs], '5.5.1')), /commitLogRecoverMaxNum=/);
});

for (const [setting, offered] of [
  ['brokerRole=ASYNC_MASTER', ['rebuild-queues: fixed-roles', 'resync-replica: fixed-roles']],
  ['enableControllerMode=true', ['resync-replica: controller']],
  ['enableDLegerCommitLog=true', ['resync-replica: dledger']],
] as const)
  test(`with ${setting} in a broker.conf next to the logs, only the procedures for that mode are offered`, async () => {
    await using folder = await temporaryFolder();
    cpSync(logs, folder.path, { recursive: true });
    writeFileSync(path.join(folder.path, 'broker.conf'), `brokerName=broker-a\n${setting}\n`);
    const { procedures } = incidentJson(await explain([folder.path], '5.3.3')).causes[0]!;
    assert.deepEqual(
      procedures.map(({ id, testedOn }) => `${id}: ${Object.keys(testedOn).join(', ')}`),
      offered,
    );
  });

test('every signature that has procedures also has a remedy', () => {
  for (const { id, remedy, procedures } of signatures())
    assert.ok(procedures === undefined || remedy !== undefined, id);
});
