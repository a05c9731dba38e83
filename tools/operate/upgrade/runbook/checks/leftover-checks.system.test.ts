import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { readBrokerStore } from '../../../../model/deployment/store/store-facts.ts';
import { commandsAmong, runbookFor, runbookForFiles } from '../../testing/cases.fixture.ts';
import { writeFiles } from '../../testing/containers.fixture.ts';

const plan = 'master-slave-beside-old-nameservers';

/** The commands of the first broker. */
function commandsOf({ preparation, files }: Awaited<ReturnType<typeof runbookFor>>) {
  const tasks = files.script.flatMap(({ rollback }) => rollback?.tasks ?? []);
  const { hand } = tasks.find(({ action }) => action.verb === 'set leftovers aside')!;
  return {
    check: commandsAmong(preparation).find((line) => line.includes('ls lock'))!,
    rename: commandsAmong(hand[0]!.parts)[0]!,
  };
}

test('the printed commands and the doctor find the files of controller mode at configured paths', async () => {
  await using folder = await temporaryFolder();
  const root = path.join(folder.path, "Bob's store");
  const epochs = path.join(folder.path, 'meta/the epochs');
  const broker = (id: number, role: string) =>
    `brokerName=a\nbrokerId=${id}\nbrokerRole=${role}\nbrokerIP1=mq${id}\nnamesrvAddr=ns:9876\nstorePathRootDir=${root}\nstorePathEpochFile=${epochs}\nstorePathBrokerIdentity=meta/id\n`;
  const controller = 'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-ctl:9878\ncontrollerDLegerSelfId=n0\n';
  const files = { 'a-0.conf': broker(0, 'SYNC_MASTER'), 'a-1.conf': broker(1, 'SLAVE'), 'controller.conf': controller };
  const { check, rename } = commandsOf(await runbookForFiles(files, { plan }));
  const succeeds = (line: string) => {
    const { status, stdout } = spawnSync('sh', ['-c', line], { cwd: folder.path, encoding: 'utf8' });
    if (line === check) assert.match(stdout, status === 0 ? /^PASS: no leftovers\n$/ : /^FAIL: no leftovers$/m);
    return status === 0;
  };
  assert.deepEqual([check, rename].map(succeeds), [false, false], 'a missing store is not a clean one');
  const leftovers = ['meta/id', 'meta/the epochs', 'meta/the epochs.bak'];
  for (const file of leftovers) {
    writeFiles(folder.path, { "Bob's store/lock": '', [file]: '1\n0\n1-88\n' });
    assert.equal(readBrokerStore(root, { root, epochs, identity: '' }).epochs.length, Number(file.includes('epochs')));
    assert.deepEqual([check, rename, check, rename].map(succeeds), [false, true, true, true], file);
  }
  assert.deepEqual(
    globSync('meta/*', { cwd: folder.path }).toSorted(),
    leftovers.map((file) => `${file}.rolled-back`).toSorted(),
  );
  assert.deepEqual(readBrokerStore(folder.path, { root, epochs, identity: '' }).unreadFiles, [epochs]);
});

test('each platform runs the commands where the broker has its store', async () => {
  const programs = {
    'units-execstop': /^sh -c /,
    'compose-two-files': /docker compose .*exec \S+ sh -c /,
    statefulsets: /^kubectl .*exec .* -- sh -c /,
    operator: /^kubectl .*exec .* -c broker -- sh -c /,
  };
  for (const [site, program] of Object.entries(programs))
    for (const line of Object.values(commandsOf(await runbookFor({ paths: [site, 'new-controllers'], plan }))))
      assert.match(line, program);
});
