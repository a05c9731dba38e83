import assert from 'node:assert/strict';
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { readCheckedCluster } from './checked-cluster.ts';

type Files = Readonly<Record<string, string>>;

async function read(files: Files, release = '5.5.1') {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'switchlab-test-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder.path, name), text);
  return await readCheckedCluster({ base: folder.path, path: '.', sites: {}, hosts: [], release });
}

function filesIn(folder: string): Files {
  const place = path.join(projectRoot, folder);
  return Object.fromEntries(readdirSync(place).map((name) => [name, readFileSync(path.join(place, name), 'utf8')]));
}

/** The files with one key of one file set to another value. */
function changed(files: Files, name: string, key: string, value: string): Files {
  const others = files[name]!.replace(new RegExp(`^${key} =.*\n`, 'm'), '');
  return { ...files, [name]: `${others}${key} = ${value}\n` };
}

const elected = filesIn('configs/samples/two-sites');
const dledger = filesIn('matrix/modes/dledger');
const fixed = filesIn('matrix/modes/fixed-roles');

test('DLedger members that name different groups are refused, because they never elect a leader', async () => {
  await assert.rejects(
    read(filesIn('tools/suite/user-cluster/fixture/three-groups'), '4.9.7'),
    /^Fix first: member-1\.conf:3: D24: dLegerGroup is "orders1" here/m,
  );
});

test('a mistake in a value that the lab assigns is refused with its place', async () => {
  const mistakes = [
    [elected, 'broker-a-west.conf', 'brokerClusterName', 'other', 'D14'],
    [elected, 'broker-a-west.conf', 'controllerAddr', '', 'D4'],
    [elected, 'broker-a-west.conf', 'enableControllerMode', 'true ', 'D6'],
    [elected, 'broker-a-west.conf', 'enableControllerMode', 'true # since May', 'D6'],
    [elected, 'broker-a-west.conf', 'enableControllerMode', 'yes', 'D6'],
    [elected, 'broker-a-west.conf', 'enableDLegerCommitLog', 'true', 'D16'],
    [elected, 'controller-2.conf', 'controllerDLegerGroup', 'other', 'D2'],
    [elected, 'controller-2.conf', 'controllerDLegerSelfId', 'n7', 'D2'],
    [dledger, 'broker-a-1.conf', 'brokerName', 'other', 'D25'],
    [dledger, 'broker-a-1.conf', 'dLegerSelfId', 'n7', 'D24'],
    [dledger, 'broker-a-1.conf', 'dLegerSelfId', 'n0', 'D24'],
    [dledger, 'broker-a-1.conf', 'enableDLegerCommitLog', 'true ', 'D6'],
    [fixed, 'broker-a-1.conf', 'brokerRole', 'ASYNC_MASTER', 'D8'],
    [fixed, 'broker-a-1.conf', 'brokerId', '0', 'D8'],
  ] as const;
  for (const [files, name, key, value, rule] of mistakes)
    await assert.rejects(
      read(changed(files, name, key, value)),
      new RegExp(String.raw`^Fix first: \S+\.conf:\d+: ${rule}: `, 'm'),
      `${key} = ${value}`,
    );
  await assert.rejects(read(elected, '4.9.7'), /4\.9\.7 does not recognize enableControllerMode/);
});

test('a mistake that the copy keeps is run, and named', async () => {
  const alone = await read(changed(fixed, 'broker-a-0.conf', 'inSyncReplicas', '1'));
  assert.equal(alone.topology.brokers[0]!.configs![0]!.inSyncReplicas, '1');
  assert.match(alone.fixFirst.join(), /^Fix first: broker-a-0\.conf:\d+: D18: /);
  const misspelt = await read(changed(fixed, 'broker-a-0.conf', 'flushDiskTyp', 'SYNC_FLUSH'));
  assert.match(misspelt.fixFirst.join(), /D6: /);
});

test('correct files have nothing to fix', async () => {
  for (const files of [elected, dledger, fixed]) assert.deepEqual((await read(files)).fixFirst, []);
});
