import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

const run = (...args: string[]) => runInProcess('explain.ts', args);
const logs = path.join('golden/logs/5.5.0');

test('explain prints causes and the timeline as text or JSON, with the known issues of the given release', async () => {
  const of = (version: string) => run(logs, '--version', version);
  const text = await run(logs);
  const json = await run(logs, '--json');
  const ofSameRelease = await of('5.5.0');
  const other = await of('5.3.3');
  assert.match(text.stdout, /^broker-a had 2 failovers, /m);
  assert.match(text.stdout, /^Likely cause: Slaves never copy consumer offsets/);
  assert.doesNotMatch(other.stdout, /Slaves never copy consumer offsets/);
  assert.doesNotMatch(text.stdout, /joined the SyncStateSet/);
  assert.match((await run(logs, '--verbose')).stdout, /joined the SyncStateSet/);
  // Unaffected releases log the same line, so this issue is reported only if `--version` names an affected release.
  const lone = /: A master that loses its last slave keeps acknowledging messages/;
  assert.match(ofSameRelease.stdout, lone);
  for (const { stdout } of [text, other]) assert.doesNotMatch(stdout, lone);
  const { groups, knownIssues } = JSON.parse(json.stdout) as {
    groups: { group: string; masters: { at: string; epoch: number; cause: string }[] }[];
    knownIssues: { id: string }[];
  };
  const { at, epoch, cause } = groups[0]!.masters.at(-1)!;
  assert.deepEqual([at, epoch, cause], ['2026-12-22T16:41:43', 7, 'silent']);
  assert.deepEqual(
    knownIssues.map(({ id }) => id),
    ['consumer-offsets-not-copied'],
  );
});

test('explain reads lines from a pipe', async () => {
  const script =
    'echo "Lock failed,MQ already started" | "$0" --disable-warning=ExperimentalWarning tools/cli/explain.ts';
  const { stdout } = await execa('sh', ['-c', script, process.execPath], { cwd: projectRoot, reject: false });
  assert.match(stdout, /^Likely cause: Another broker holds the lock[^]*stdin:1 /);
});

test('explain without arguments or piped input asks for logs, and exits with 3', async () => {
  const { exitCode, stderr } = await startCommand(['tools/cli/explain.ts']);
  assert.equal(exitCode, 3);
  assert.match(stderr, /^Specify logs or folders, or - /m);
});

test('explain reports missing or invalid input and exits with 3', async () => {
  const wrong: [args: string[], said: RegExp][] = [
    [['no-such-folder'], /no-such-folder: no such file or folder\./],
    [['golden/config'], /^There is no log in .*golden\/config\. /],
    [[logs, '--version', 'new'], /^--version takes a release such as 5\.3\.3, not "new"\./],
  ];
  for (const [args, said] of wrong) {
    const { exitCode, stderr } = await run(...args);
    assert.equal(exitCode, 3);
    assert.match(stderr, said);
  }
});
