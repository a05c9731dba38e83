import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { startProgram } from '../../base/command.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { onlyInFullRun, testVariants } from '../../../reference-impl/base/full-run.fixture.ts';

async function npmRun(line: string, npmrc = ''): Promise<{ exitCode?: number; stdout: string; stderr: string }> {
  await using folder = await temporaryFolder();
  const userconfig = path.join(folder.path, '.npmrc');
  writeFileSync(userconfig, npmrc);
  const env = {
    npm_config_userconfig: userconfig,
    INIT_CWD: projectRoot,
    SWITCHLAB_OUTPUT: folder.path,
    XDG_CACHE_HOME: folder.path,
  };
  return await startProgram('npm', ['run', '-s', ...line.split(' ')], { env, expectsInconclusive: true });
}

/** Command lines that lack `--`, each with the correction that the error message suggests. */
const refused: readonly (readonly [line: string, right: string])[] = [
  [
    'conformance --access-control features/none --no-confirm',
    'conformance -- features/none --access-control --no-confirm',
  ],
  ['cluster down --name none', 'cluster -- down --name none'],
  ['releases conf/ --from 5.3.3 --output=elsewhere', 'releases -- …'],
  // npm 11 reads `--to` as an abbreviation of `--token-description`.
  ['rehearse conf/ --to=5.5.0', 'rehearse -- conf/ --to 5.5.0'],
  ['mqbroker -c none.conf', 'mqbroker -- …'],
];

for (const [line, right] of testVariants(refused))
  test(`"npm run ${line}" starts nothing and prints the corrected command`, async () => {
    const { exitCode, stdout, stderr } = await npmRun(line);
    assert.deepEqual([exitCode, stdout], [3, ''], stderr);
    assert.match(stderr, /^npm took these options as its own: -/);
    assert.ok(stderr.endsWith(`: npm run ${right}`), stderr);
  });

test('options that npm shares with Switchlab, such as --dry-run, work without --', onlyInFullRun, async () => {
  const steps = await npmRun('rehearse configs/samples/production-4.9 --dry-run -- --from reference:old');
  assert.equal(steps.exitCode, 2, steps.stderr);
  assert.match(steps.stdout, /^Result: [^]*dry\s+run/m);
  const doctor = await npmRun('doctor configs/samples/production --json -- --version 5.5.1');
  assert.equal((JSON.parse(doctor.stdout) as { schema: number }).schema, 1);
  const offline = await npmRun('conformance --offline -- features/none --target apache:latest');
  assert.match(offline.stderr, /--offline prevents downloading it/);
  const drill = await npmRun('drill --dry-run');
  assert.deepEqual([drill.exitCode, drill.stderr], [3, "error: unknown option '--dry-run'"]);
});

test('settings in .npmrc are not mistaken for command-line options', onlyInFullRun, async () => {
  const npmrc = 'host=example.com\nhosts-by-folder = true\nstrict\njson=true\noffline=true\n';
  const { exitCode, stdout, stderr } = await npmRun('doctor configs/samples/production -- --version 5.5.1', npmrc);
  assert.deepEqual([exitCode, stderr], [0, '']);
  assert.doesNotMatch(stdout, /^\{/);
});

test('an option after -- overrides an npm_config environment variable', onlyInFullRun, async () => {
  const env = { npm_config_from: '18.0.0', INIT_CWD: projectRoot };
  const args = ['run', '-s', 'releases', '--', 'configs/samples/production', '--from', '5.3.3'];
  const { exitCode, stderr } = await startProgram('npm', args, { env });
  assert.deepEqual([exitCode, stderr], [0, '']);
});
