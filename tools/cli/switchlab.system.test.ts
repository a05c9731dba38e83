import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { commands, renderExamples } from './commands.ts';
import { helpColumns } from './program.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { projectRoot } from '../base/paths/project-root.ts';

const switchlab = (...args: string[]) =>
  execa(process.execPath, ['--disable-warning=ExperimentalWarning', 'tools/cli/switchlab.ts', ...args], {
    cwd: projectRoot,
    reject: false,
  });

test('every command has an npm script of its name, and only commands are behind the entry', () => {
  const { scripts } = JSON.parse(readFileSync(path.join(projectRoot, 'package.json'), 'utf8')) as {
    scripts: Record<string, string>;
  };
  const entry = 'exec node tools/cli/prelude.mjs tools/cli/switchlab.ts';
  assert.equal(scripts.switchlab, entry);
  const behind = Object.entries(scripts).filter(([name, line]) => name !== 'switchlab' && line.startsWith(entry));
  const expected = commands.map(({ name }) => [name, `${entry} ${name}`]);
  assert.deepEqual(Object.fromEntries(behind), Object.fromEntries(expected));
  for (const { script } of commands) assert.ok(existsSync(path.resolve(import.meta.dirname, script)), script);
});

test('the help of every command has examples and fits a terminal', async () => {
  const helps = await Promise.all(commands.map(({ name }) => switchlab(name, '--help')));
  for (const [i, { exitCode, stdout }] of helps.entries()) {
    const command = commands[i]!;
    assert.equal(exitCode, 0, command.name);
    assert.match(stdout, new RegExp(`\nExamples:\n  npm run ${command.name}\\b`), command.name);
    assert.ok(stdout.endsWith(renderExamples(command)), command.name);
    if (!command.mute)
      assert.deepEqual(
        stdout.split('\n').filter((line) => line.length > helpColumns),
        [],
      );
  }
});

test('examples name files that are there', () => {
  const words = commands.flatMap(({ examples }) => examples.flatMap(([line]) => line.split(' ')));
  const files = words.filter((word) => /^(features|configs)\//.test(word)).map((word) => word.split(':')[0]!);
  assert.ok(files.length >= 4);
  for (const file of files) assert.ok(existsSync(path.join(projectRoot, file)), file);
});

test('without a command it says what there is; an unknown one gets the nearest name and exit code 3', async () => {
  const none = await switchlab();
  assert.equal(none.exitCode, 0);
  for (const { name } of commands) assert.match(none.stdout, new RegExp(`^  ${name} `, 'm'));
  assert.equal((await switchlab('--help')).stdout, none.stdout);
  const wrong = await switchlab('conformnce', '--target', 'reference');
  assert.equal(wrong.exitCode, 3);
  assert.match(wrong.stderr, /unknown command 'conformnce'\n\(Did you mean conformance\?\)/);
  const version = await switchlab('--version');
  assert.match(version.stdout, /^Switchlab \d+\.\d+\.\d+, Node\.js v\d+/);
});

/** What somebody mistypes, and the help that stands in the message. */
const mistyped: readonly (readonly [line: string, said: RegExp])[] = [
  ['list plan', /There is no list "plan"\. Did you mean plans\? Lists: plans, /],
  ['conformance features/typo', /^features\/typo: no such file, folder or scenario id\./],
  [
    'conformance --profile documentd',
    /There is no profile "documentd"\. Did you mean documented\? Profiles: documented, /,
  ],
  ['bisect features/pending/pop.feature', /pop\.feature has several scenarios\. Select one: pop-failover\/killed, /],
  ['releases configs/samples/production --from 5.3', /^--from takes a release such as 5\.3\.3, not "5\.3"\.$/],
  ['report compare nothing-like-it nor-this', /There is no run "nothing-like-it"/],
];

for (const [line, said] of mistyped)
  test(`"${line}" is refused before anything starts, with what there is`, async () => {
    const { exitCode, stderr } = await switchlab(...line.split(' '));
    assert.equal(exitCode, 3, stderr);
    assert.match(stderr, said);
    assert.doesNotMatch(stderr, /ENOENT|^\s+at /m);
  });

test('whoever reads only the beginning of the output gets no error', async () => {
  const files = ['configs/samples/production', '--plan', 'rolling-restart', '--from', 'reference:new'];
  const run = switchlab('rehearse', ...files, '--dry-run', '--name', `test-unread-${process.pid}`);
  run.stdout.destroy();
  const { exitCode, stderr } = await run;
  rmSync(path.join(projectRoot, 'test-results', `test-unread-${process.pid}`), { recursive: true, force: true });
  assert.deepEqual([exitCode, stderr], [0, '']);
});

test('arguments reach a command as they were given', async () => {
  const { stdout } = await switchlab('list', 'topologies', '--json');
  const listed = JSON.parse(stdout) as { name: string; about: string }[];
  assert.ok(listed.some(({ name, about }) => name === 'pair' && about.startsWith('A NameServer')));
  const unknown = await switchlab('list', 'colours');
  assert.equal(unknown.exitCode, 3);
  assert.match(unknown.stderr, /There is no list "colours"\. Lists: targets, features/);
  // The option -h of an mqadmin command is its own.
  assert.match((await switchlab('mqadmin', 'clusterList', '-h')).stdout, /usage: mqadmin clusterList/);
});

test('--output takes the results of any command', async () => {
  await using folder = await temporaryFolder();
  const files = ['--plan', 'nameservers-one-by-one', 'configs/samples/production-4.9'];
  const output = ['--name', 'tried', '--output', folder.path];
  const { exitCode, stderr } = await switchlab('rehearse', ...files, '--dry-run', ...output);
  assert.equal(exitCode, 0, stderr);
  for (const file of ['runbook.html', 'steps.json']) assert.ok(existsSync(path.join(folder.path, 'tried', file)), file);
});
