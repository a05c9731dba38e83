import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import type { Settings } from '../../../base/input/settings-file.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeFiles } from './containers.fixture.ts';
import { dryRun } from './dry-run.fixture.ts';

/** The runbook that adds mq2 to the pair of mq0 and mq1. */
async function runbookWith(running: Settings, added = running): Promise<string> {
  await using folder = await temporaryFolder();
  for (const [host, place, expectedFiles] of [
    ['mq0', 'now', running],
    ['mq1', 'now', running],
    ['mq2', 'add', added],
  ] as const)
    writeFiles(path.join(folder.path, place, host), {
      'broker.conf': propertiesText({
        brokerName: 'a',
        brokerIP1: host,
        namesrvAddr: 'ns:9876',
        enableControllerMode: true,
        controllerAddr: 'ctl:9878',
        storePathRootDir: '/data/store',
        ...expectedFiles,
      }),
      'mq.service': '[Service]\nExecStart=/opt/rocketmq-5.3.3/bin/mqbroker -c /etc/broker.conf\n',
    });
  const options = { from: '5.3.3', to: '5.3.3', add: [path.join(folder.path, 'add')] };
  const { written } = await dryRun([path.join(folder.path, 'now')], options);
  return ['runbook.md', 'window.md', 'rollback.md'].map((name) => written.get(name)).join('\n');
}

const plain = await runbookWith({});

test('a new replica gets users before it can be elected, and rules only if the group has them', async () => {
  const users = { authenticationEnabled: true };
  const withUsers = await runbookWith(users);
  assert.match(
    withUsers,
    /rsync .*users.* mq0:\/data\/store\/config\/[^]*enable --now[^]*copyUser -f mq0:10911 -t mq2/,
  );
  assert.doesNotMatch(withUsers, /copyAcl/);
  assert.match(await runbookWith({ ...users, authorizationEnabled: true }), /copyAcl[^]*listAcl -b mq2/);
  assert.doesNotMatch(plain, /copyUser/);
});

test('the last step waits for the queues of a new replica', () => {
  assert.match(plain.split('#### Step').at(-1)!, /Expect:\*\* .*its dispatchBehindBytes is 0/);
  assert.match(plain, /"queues built":\*\* .*dispatchBehindBytes/);
});

test('the unit of a new replica is enabled, and disabled by the rollback', () => {
  assert.match(plain, /has no WantedBy[^]*systemctl enable --now mq [^]*until java runs[^]*systemctl disable --now mq/);
});

test('the log and the epochs are copied between the paths that the files name', async () => {
  const page = await runbookWith(
    { storePathCommitLog: '/a/log/,/b/log', readOnlyCommitLogStorePaths: '/old', storePathEpochFile: '/a/epochs' },
    { storePathCommitLog: '/c/log,/d/log', storePathEpochFile: '/meta/epochs' },
  );
  assert.deepEqual(page.match(/(?<=^rsync .*)mq0:\S+ \S+/gm), [
    'mq0:/a/epochs /meta/epochs',
    'mq0:/a/log/ /c/log/',
    'mq0:/b/log/ /d/log/',
    'mq0:/old/ /c/log/',
  ]);
  assert.match(page, /^mkdir -p \/meta /m);
});

test('the copy accepts a link to an empty folder, and never overwrites a log', async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  for (const name of ['store', 'disk']) mkdirSync(at(name));
  symlinkSync(at('disk'), at('store/commitlog'));
  // A runbook refuses a store in a temporary folder, so put that path into its commands afterwards.
  const [printed] = /^mkdir[^]*?(?= &&\nrsync)/m.exec(await runbookWith({}, { storePathRootDir: '/placeholder' }))!;
  const beforeCopy = printed.replaceAll('/placeholder', at('store'));
  await execa('sh', ['-c', beforeCopy]);
  writeFiles(at('disk'), { ['0'.repeat(20)]: 'data' });
  await assert.rejects(execa('sh', ['-c', beforeCopy]));
});
