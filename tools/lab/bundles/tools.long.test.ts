import assert from 'node:assert/strict';
import {
  cpSync,
  existsSync,
  globSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../machine/folders.ts';

const scratch = await temporaryFolder();
/** A copy whose files the tests may change. Its name has the characters of a glob pattern. */
const checkout = path.join(scratch.path, 'my [copy]');
const cache = path.join(checkout, '.cache/tools');
const compileCache = path.join(checkout, '.cache/compile');
const env = {
  NODE_V8_COVERAGE: '',
  NODE_COMPILE_CACHE: compileCache,
  NODE_DISABLE_COMPILE_CACHE: undefined,
  INIT_CWD: checkout,
};
const run = (script: string, ...args: string[]) =>
  startCommand([`tools/cli/${script}.ts`, ...args], { cwd: checkout, env, expectsInconclusive: true });
const switchlab = (...args: string[]) => run('switchlab', ...args);

function edit(file: string, change: (text: string) => string): Disposable {
  const place = path.join(checkout, file);
  const text = readFileSync(place, 'utf8');
  writeFileSync(place, change(text));
  return { [Symbol.dispose]: () => writeFileSync(place, text) };
}

before(() => {
  for (const name of [
    'package.json',
    'tsconfig.json',
    'tools',
    'steps',
    'reference-impl',
    'matrix',
    'configs',
    'features',
  ])
    cpSync(path.join(projectRoot, name), path.join(checkout, name), { recursive: true });
  symlinkSync(path.join(projectRoot, 'node_modules'), path.join(checkout, 'node_modules'));
});
after(() => scratch[Symbol.asyncDispose]());

test('concurrent commands share one bundle, and print what the sources print', async () => {
  const commands = [
    ['doctor', 'configs/samples/production', '--version', '5.1.4', '--json'],
    ['conformance', 'master-replaced/killed', 'learner-default', '--dry-run'],
  ];
  const bundled = await Promise.all(commands.map((args) => switchlab(...args)));
  assert.equal(readdirSync(cache).length, 1);
  for (const [i, args] of commands.entries()) assert.equal(bundled[i]!.all, (await run('dispatch', ...args)).all);
});

test('the steps of a bundle know their source lines', async () => {
  const { stdout } = await switchlab('list', 'steps', '--json');
  assert.match(stdout, /steps\/masters\.steps\.ts/);
  assert.equal(stdout, (await run('dispatch', 'list', 'steps', '--json')).stdout);
});

test('no bundled module but project-root.ts looks for files beside itself', () => {
  const maps = globSync('*/**/*.js.map', { cwd: cache }).map((file) => path.join(cache, file));
  const sources = maps.flatMap((map) =>
    (JSON.parse(readFileSync(map, 'utf8')) as { sources: string[] }).sources.map((source) =>
      path.resolve(path.dirname(map), decodeURIComponent(source)),
    ),
  );
  const looking = sources
    .filter((file) => file.startsWith(checkout) && !file.includes('node_modules'))
    .filter((file) => readFileSync(file, 'utf8').includes('import.meta'));
  assert.deepEqual(looking, [path.join(checkout, 'tools/base/paths/project-root.ts')]);
});

test('a changed known issue takes effect at once', async () => {
  const [file] = globSync('matrix/known-issues/*.yaml', { cwd: checkout });
  using _edit = edit(file!, (text) => `unknownKey: 1\n${text}`);
  await assert.rejects(switchlab('doctor', 'configs/samples/production'), /\.yaml:1 .*unknownKey/);
});

test('a changed source takes effect at once, and its stack trace names the line', async () => {
  using _edit = edit('tools/cli/requirements.ts', (text) => `\n\nconsole.error(new Error('new').stack);\n${text}`);
  const earlier = readdirSync(cache).length;
  const { stderr } = await switchlab('requirements');
  assert.match(stderr, /^Error: new\n.*tools\/cli\/requirements\.ts:3:15/);
  assert.equal(readdirSync(cache).length, earlier + 1);
});

test("a new bundle empties Node's compile cache if it has grown too large", async () => {
  const large = path.join(compileCache, readdirSync(compileCache)[0]!, 'large');
  writeFileSync(large, '');
  truncateSync(large, 2 ** 30);
  using _edit = edit('tools/cli/drill.ts', (text) => `${text}\n`);
  await switchlab('--version');
  assert.equal(existsSync(large), false);
});

test('coverage is measured on the sources', async () => {
  const coverage = path.join(scratch.path, 'coverage');
  await startCommand(['tools/cli/switchlab.ts', '--version'], { cwd: checkout, env: { NODE_V8_COVERAGE: coverage } });
  const records = readdirSync(coverage).map((name) => readFileSync(path.join(coverage, name), 'utf8'));
  assert.ok(records.some((text) => /"url":"[^"]*tools\/cli\/dispatch\.ts"/.test(text)));
});

test('a file that cannot be bundled stops only the commands that import it', async () => {
  using _edit = edit('tools/cli/drill.ts', (text) => `${text} (`);
  assert.equal((await switchlab('list', 'plans')).exitCode, 0);
});
