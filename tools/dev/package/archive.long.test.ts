import assert from 'node:assert/strict';
import { chmodSync, cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { dir } from 'tmp-promise';
import { whichCommand } from 'which-command';
import { projectRoot } from '../../base/paths/project-root.ts';
import { buildArchive } from './archive.ts';
import type { RunReport } from '../../suite/report/types.ts';

const basicTools = ['sh', 'dirname', 'readlink', 'id', 'timeout'];
const nobody = '65534';

const script = `set -ex
test "$(id -u)" != 0
switchlab=../unpacked/switchlab
trap '$switchlab cluster down' EXIT
$switchlab doctor samples/production --version 5.5.1
echo 'Caused by: java.lang.RuntimeException: Lock failed,MQ already started' | $switchlab explain - || test $? = 1
$switchlab rehearse samples/production-4.9 --plan nameservers-one-by-one --from reference:old --no-way-back --no-failover --json > rehearsal.json || test $? = 2
$switchlab cluster up
timeout --preserve-status -s INT 15 $switchlab watch 127.0.0.1:9876 --json > watch.ndjson
$switchlab conformance features/compatibility/table.feature --json > report.json`;

/**
 * Returns the `unshare` arguments that run a command without network access or root, or null if namespaces are
 * unavailable.
 */
async function isolation(): Promise<string[] | null> {
  const isRoot = process.getuid?.() === 0;
  const asUser = isRoot
    ? `setpriv --reuid=${nobody} --regid=${nobody} --clear-groups`
    : `unshare --map-user=${nobody} --map-group=${nobody}`;
  const args = [isRoot ? '-n' : '-rn', 'sh', '-c', `ip link set lo up && exec ${asUser} "$@"`, 'sh'];
  return (await execa('unshare', [...args, 'true'], { reject: false })).failed ? null : args;
}

test('the archive runs read-only, without Node on the PATH, without a network and without root', async (t) => {
  const isolated = process.platform === 'linux' && process.arch === 'x64' ? await isolation() : null;
  if (isolated === null) return t.skip('run on Linux x64, and allow network namespaces');
  // `temporaryFolder` is not used, because its folders are not readable by other users.
  const scratch = await dir({ mode: 0o755, unsafeCleanup: true });
  const [unpacked, home, bin] = ['unpacked', 'home', 'bin'].map((name) => path.join(scratch.path, name)) as [
    string,
    string,
    string,
  ];
  t.after(async () => {
    await execa('chmod', ['-R', 'u+w', unpacked]);
    await scratch.cleanup();
  });
  for (const folder of [unpacked, home, bin]) mkdirSync(folder);
  await execa('tar', ['-xzf', await buildArchive(scratch.path), '--strip-components=1', '-C', unpacked]);
  await execa('chmod', ['-R', 'a-w', unpacked]);
  chmodSync(home, 0o777);
  cpSync(path.join(projectRoot, 'configs/samples'), path.join(home, 'samples'), { recursive: true });
  for (const tool of basicTools) symlinkSync((await whichCommand(tool))!, path.join(bin, tool));

  const command = ['env', '-i', `PATH=${bin}`, `HOME=${home}`, 'sh', '-c', script];
  const { exitCode, all } = await execa('unshare', [...isolated, ...command], { cwd: home, all: true, reject: false });
  assert.equal(exitCode, 0, all);
  const read = (file: string) => readFileSync(path.join(home, file), 'utf8');
  assert.equal((JSON.parse(read('rehearsal.json')) as { outcome: string }).outcome, 'undecided');
  assert.ok(read('watch.ndjson').includes('"broker-a"'));
  const { scenarios } = JSON.parse(read('report.json')) as RunReport;
  assert.deepEqual(new Set(scenarios.map(({ verdict }) => verdict)), new Set(['pass']));
  assert.match(all, /\.\.\/unpacked\/switchlab cluster/);
  assert.doesNotMatch(all, /npm run|npx /);
});
