import assert from 'node:assert/strict';
import { chmodSync, existsSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { startProgram } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const switchlab = [process.execPath, 'tools/cli/switchlab.ts'];
const dryRun = [
  'rehearse',
  'configs/samples/production-4.9',
  '--dry-run',
  '--goal',
  'nameservers',
  '--from',
  'reference:old',
];
const asNobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];

function run([command, ...args]: readonly string[], env: NodeJS.ProcessEnv = {}) {
  return startProgram(command!, args, { env });
}

const onSmallDisk = (folder: string) => [
  'unshare',
  '--mount',
  'sh',
  '-c',
  'mount -t tmpfs -o size=8k none "$0" && exec "$@"',
  folder,
];

const works = async (command: readonly string[]) =>
  !(await execa(command[0]!, command.slice(1), { reject: false })).failed;
const canMount = await works([...onSmallDisk(path.join(projectRoot, 'docs')), 'true']);
const canBeNobody = process.getuid?.() === 0 && (await works([...asNobody, ...switchlab, '--version']));

test('output to a full disk is reported', {
  skip: !existsSync('/dev/full') && 'run on Linux, which has /dev/full',
}, async () => {
  const { exitCode, stderr } = await run([
    'sh',
    '-c',
    '"$@" > /dev/full',
    '',
    ...switchlab,
    'explain',
    'golden/logs/5.3.3',
  ]);
  assert.deepEqual([exitCode, stderr], [3, 'The disk of standard output is full: free some space.']);
});

test('a full disk under --output is reported in one sentence', {
  skip: !canMount && 'run as root, to mount a small disk',
}, async () => {
  await using output = await temporaryFolder();
  const { exitCode, stderr } = await run([
    ...onSmallDisk(output.path),
    ...switchlab,
    ...dryRun,
    '--output',
    output.path,
  ]);
  assert.match(stderr, /^The disk of \S+ is full: free some space, or choose another folder with --output\.$/);
  assert.equal(exitCode, 3);
});

const skip = !canBeNobody && 'run as root, in a checkout that others can read';

test("in another user's checkout, results need --output, and servers are built in the user's cache", {
  skip,
}, async () => {
  await using home = await temporaryFolder();
  chmodSync(home.path, 0o777);
  const env = { HOME: home.path, XDG_CACHE_HOME: '', XDG_STATE_HOME: '', TMPDIR: home.path, SWITCHLAB_OUTPUT: '' };
  const refused = await run([...asNobody, ...switchlab, ...dryRun], env);
  assert.match(refused.stderr, /^This user has no permission for \S+test-results\S*: .*with --output\.$/);
  assert.equal(refused.exitCode, 3);
  const build = "console.log((await import('./tools/lab/targets/reference-programs.ts')).referencePrograms().broker)";
  const built = await run([...asNobody, process.execPath, '--input-type=module', '--eval', build], {
    ...env,
    NODE_V8_COVERAGE: '',
  });
  assert.ok(built.stdout.startsWith(home.path), built.stderr);
});
