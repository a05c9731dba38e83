import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { fileOf } from '../base/paths/entry-points.ts';
import { onlyInFullRun } from '../../reference-impl/base/full-run.fixture.ts';
import { startCommand } from '../base/command.fixture.ts';
import { switchlabCommands, renderExamples, type SwitchlabCommand } from './commands.ts';
import { helpColumns } from './program.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { projectRoot } from '../base/paths/project-root.ts';
import { runInProcess } from './testing/in-process.fixture.ts';

const switchlab = (...args: string[]) => startCommand(['tools/cli/switchlab.ts', ...args]);

test('the npm scripts that run switchlab.ts are its commands and npm start', () => {
  const { scripts } = JSON.parse(readFileSync(path.join(projectRoot, 'package.json'), 'utf8')) as {
    scripts: Record<string, string>;
  };
  const entry = 'exec node tools/cli/prelude.mjs tools/cli/switchlab.ts';
  assert.equal(scripts.switchlab, entry);
  const behind = Object.entries(scripts).filter(([name, line]) => name !== 'switchlab' && line.startsWith(entry));
  const expected = switchlabCommands.map(({ name }) => [name, `${entry} ${name}`]);
  expected.push(['start', `${entry} conformance --tags @start`]);
  assert.deepEqual(Object.fromEntries(behind), Object.fromEntries(expected));
  for (const { script } of switchlabCommands) assert.ok(existsSync(fileOf(script)), script);
});

const tooWide = (help: string) => help.split('\n').filter((line) => line.length > helpColumns);
/** The servers and the simulation end their process themselves. */
const needsProcess = ({ script }: SwitchlabCommand) => script.includes('reference-impl');

test('the help of every command has examples and fits a terminal', async () => {
  for (const command of switchlabCommands) {
    const examples = renderExamples(command);
    assert.match(examples, new RegExp(`\nExamples:\n  npm run ${command.name}\\b`));
    const isDispatched = needsProcess(command) || command.name === 'list';
    const { exitCode, stdout } = await (isDispatched
      ? switchlab(command.name, '--help')
      : runInProcess(path.basename(command.script), ['--help']));
    assert.equal(exitCode, 0, command.name);
    if ((stdout.match(/^ {2}--/gm) ?? []).length > 12) assert.match(stdout.split(/^ {2}--/m)[0]!, /Common options:\n$/);
    if (isDispatched) assert.ok(stdout.endsWith(examples), command.name);
    if (!command.mute) assert.deepEqual(tooWide(`${stdout}${examples}`), []);
  }
});

test('the files named in help examples exist', () => {
  const words = switchlabCommands.flatMap(({ examples }) => examples.flatMap(([line]) => line.split(' ')));
  const files = words.filter((word) => /^(features|configs)\//.test(word)).map((word) => word.split(':')[0]!);
  assert.ok(files.length >= 4);
  for (const file of files) assert.ok(existsSync(path.join(projectRoot, file)), file);
});

test('switchlab without a command lists the commands; an unknown command gets a suggestion and exit code 3', async () => {
  const none = await switchlab();
  assert.equal(none.exitCode, 0);
  const described = none.stdout.match(/(?<=^ {2})[a-z]+(?= {2})/gm)!;
  assert.deepEqual(described, ['conformance', 'matrix', 'rehearse', 'doctor', 'cluster', 'list']);
  const listed = [...described, .../Other commands:\n(.*?)\n\n/s.exec(none.stdout)![1]!.match(/\w+/g)!];
  const omitted = switchlabCommands.map(({ name }) => name).filter((name) => !listed.includes(name));
  assert.deepEqual(omitted, ['bench', 'simulate']);
  assert.equal((await switchlab('--help')).stdout, none.stdout);
  const wrong = await switchlab('conformnce', '--target', 'reference');
  assert.equal(wrong.exitCode, 3);
  assert.match(wrong.stderr, /unknown command 'conformnce'\n\(Did you mean conformance\?\)/);
  const version = await switchlab('--version');
  assert.match(version.stdout, /^Switchlab \d+\.\d+\.\d+, Node\.js v\d+/);
});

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
  test(`"${line}" is rejected with a hint before anything starts`, async () => {
    const [name, ...args] = line.split(' ');
    const { exitCode, stderr } = await runInProcess(`${name}.ts`, args);
    assert.equal(exitCode, 3, stderr);
    assert.match(stderr, said);
    assert.doesNotMatch(stderr, /ENOENT|^\s+at /m);
  });

test('closing stdout early, as head does, causes no error', onlyInFullRun, async () => {
  const files = ['configs/samples/production', '--plan', 'rolling-restart', '--from', 'reference:new'];
  const args = ['rehearse', ...files, '--dry-run', '--name', `test-unread-${process.pid}`];
  const run = startCommand(['tools/cli/switchlab.ts', ...args]);
  run.stdout.destroy();
  const { exitCode, stderr } = await run;
  rmSync(path.join(projectRoot, 'test-results', `test-unread-${process.pid}`), { recursive: true, force: true });
  assert.deepEqual([exitCode, stderr], [0, '']);
});

test('arguments are passed to the command unchanged', async () => {
  const { stdout } = await switchlab('list', 'topologies', '--json');
  const listed = JSON.parse(stdout) as { name: string; about: string }[];
  assert.ok(listed.some(({ name, about }) => name === 'pair' && about.startsWith('A NameServer')));
  const unknown = await switchlab('list', 'colours');
  assert.equal(unknown.exitCode, 3);
  assert.match(unknown.stderr, /There is no list "colours"\. Lists: targets, features/);
  // `-h` after an mqadmin command must reach mqadmin, instead of printing Switchlab's help.
  assert.match((await switchlab('mqadmin', 'clusterList', '-h')).stdout, /usage: mqadmin clusterList/);
});

test("the global --output option sets the folder for a command's results", onlyInFullRun, async () => {
  await using folder = await temporaryFolder();
  const files = ['--plan', 'nameservers-one-by-one', 'configs/samples/production-4.9', '--from', 'reference:old'];
  const output = ['--name', 'tried', '--output', folder.path];
  const args = ['tools/cli/switchlab.ts', 'rehearse', ...files, '--dry-run', ...output];
  const { exitCode, stderr } = await startCommand(args);
  assert.equal(exitCode, 0, stderr);
  for (const file of ['runbook.html', 'steps.json']) assert.ok(existsSync(path.join(folder.path, 'tried', file)), file);
});

test('list steps takes several words without quotes', async () => {
  const { exitCode, stdout } = await switchlab('list', 'steps', 'comes', 'back');
  assert.equal(exitCode, 0);
  assert.match(stdout, /When \{who\} comes back/);
  assert.doesNotMatch(stdout, /When the scenario waits/);
});
