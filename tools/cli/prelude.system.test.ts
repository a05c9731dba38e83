import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../lab/machine/folders.ts';
import { projectRoot } from '../base/paths/project-root.ts';
import { until } from '../base/waiting/until.ts';
import { onlyInFullRun } from '../../reference-impl/base/full-run.fixture.ts';

const deadline = { deadlineMs: 30_000 };
const nodeScript = `#!/bin/sh\nexec '${process.execPath}' "$@"`;

/**
 * Creates a project with `prelude.mjs` and three dependencies: `words`, which every command needs, the pinned Node.js,
 * and a `linter`.
 */
async function project(t: TestContext, nodeProgram = 'bin/node'): Promise<string> {
  const folder = await temporaryFolder();
  t.after(() => folder[Symbol.asyncDispose]());
  const root = folder.path;
  for (const file of ['prelude.mjs', 'install.mjs', 'install-lock.mjs'])
    cpSync(path.join(projectRoot, 'tools/cli', file), path.join(root, 'tools/cli', file));
  const program = 'import words from "words"; console.log(words)';
  for (const file of ['hello.mjs', 'tools/cli/switchlab.ts']) writeFileSync(path.join(root, file), program);
  const words = await packed(root, 'words', 'index.js', 'module.exports = "hello"');
  const node = { ...(await packed(root, 'node', nodeProgram, nodeScript)), bin: { node: 'bin/node' } };
  const linter = await packed(root, 'linter', 'index.js', '');
  const project = { name: 'small', version: '1.0.0' };
  const manifest = {
    ...project,
    type: 'module',
    dependencies: { words: words.resolved },
    devDependencies: { node: node.resolved, linter: linter.resolved },
  };
  const packages = {
    '': manifest,
    'node_modules/node': { ...node, dev: true },
    'node_modules/linter': { ...linter, dev: true },
    'node_modules/words': words,
  };
  writeFileSync(path.join(root, 'package.json'), JSON.stringify(manifest));
  const lock = { ...project, lockfileVersion: 3, requires: true, packages };
  writeFileSync(path.join(root, 'package-lock.json'), JSON.stringify(lock));
  return root;
}

async function packed(root: string, name: string, program: string, text: string) {
  const folder = path.join(root, 'packed', name);
  mkdirSync(path.dirname(path.join(folder, 'package', program)), { recursive: true });
  writeFileSync(path.join(folder, 'package', program), text, { mode: 0o755 });
  const named = { version: '1.0.0', bin: { [name]: program } };
  writeFileSync(path.join(folder, 'package/package.json'), JSON.stringify({ name, main: program, ...named }));
  const file = `${folder}.tgz`;
  await execa('tar', ['-czf', file, '-C', folder, 'package']);
  const integrity = `sha512-${createHash('sha512').update(readFileSync(file)).digest('base64')}`;
  return { ...named, resolved: `file:${file}`, integrity };
}

const start = (root: string, env: Record<string, string> = {}, ...args: string[]) => {
  const line = args.length === 0 ? ['hello.mjs'] : ['tools/cli/switchlab.ts', ...args];
  return execa(process.execPath, [path.join(root, 'tools/cli/prelude.mjs'), ...line], { env, reject: false });
};

/**
 * Creates an npm wrapper that appends its pid to `started`, then blocks until the file `gate` exists. It exits if the
 * project is deleted.
 */
async function heldNpm(root: string) {
  const folder = path.join(root, 'held');
  const started = path.join(folder, 'started');
  const gate = path.join(folder, 'gate');
  const { stdout: npm } = await execa('which', ['npm']);
  const wait = `until [ -e '${gate}' ]; do [ -e '${started}' ] || exit 1; sleep 0.1; done`;
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'npm'), `#!/bin/sh\necho $$ >> '${started}'\n${wait}\nexec '${npm}' "$@"\n`, {
    mode: 0o755,
  });
  const pids = () => (existsSync(started) ? readFileSync(started, 'utf8').trim().split('\n').map(Number) : []);
  const isStarted = () => until('npm is started', pids, (all) => all.length > 0, deadline);
  return { env: { PATH: `${folder}:${process.env.PATH}` }, pids, isStarted, begin: () => writeFileSync(gate, '') };
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('the prelude installs development dependencies even with NODE_ENV=production', async (t) => {
  const { exitCode, stdout, stderr } = await start(await project(t), { NODE_ENV: 'production' });
  assert.deepEqual([exitCode, stdout], [0, 'hello'], stderr);
});

/** Starts a registry that answers every name with a package that contains Node, and returns npm's settings for it. */
async function nodeRegistry(t: TestContext, root: string): Promise<Record<string, string>> {
  const { resolved, integrity } = await packed(root, 'platform', 'bin/node', nodeScript);
  const server = createServer(({ url, headers }, response) => {
    if (url === '/node.tgz') return response.end(readFileSync(resolved.slice('file:'.length)));
    const name = url!.slice(1);
    const dist = { tarball: `http://${headers.host}/node.tgz`, integrity };
    // Like the real package, `node` itself has no program until its install script has run.
    if (name === 'node') return response.writeHead(404).end();
    return response.end(JSON.stringify({ name, versions: { '1.0.0': { name, version: '1.0.0', dist } } }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  return { npm_config_registry: `http://127.0.0.1:${port}`, npm_config_cache: path.join(root, 'npm-cache') };
}

test('Node is installed without install scripts', async (t) => {
  const root = await project(t, 'install.js');
  const onOldNode = "--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'22.24.0'})";
  const env = { ...(await nodeRegistry(t, root)), npm_config_ignore_scripts: 'true', NODE_OPTIONS: onOldNode };
  for (const [command, folder] of [
    ['doctor', '.cache/node'],
    ['conformance', '.'],
  ] as const) {
    const { stdout, stderr } = await start(root, env, '--offline', command);
    assert.equal(stdout, 'hello', stderr);
    assert.ok(existsSync(path.join(root, folder, 'node_modules/node/bin/node')), command);
  }
  assert.equal((await start(root, env, 'conformance')).stderr, '');
});

test('a failed installation reports its cause', async (t) => {
  const root = await project(t);
  const packages = { '': {}, 'node_modules/missing': { version: '1.0.0' } };
  writeFileSync(path.join(root, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }));
  const { exitCode, stderr } = await start(root);
  assert.equal(exitCode, 3);
  assert.match(stderr, /npm ci exited with 1; see its output above/);
  const withoutNpm = await start(root, { PATH: path.join(root, 'nowhere') });
  assert.equal(withoutNpm.exitCode, 3);
  assert.match(withoutNpm.stderr, /npm could not be started \(.*ENOENT\)/);
});

test(
  'when two commands start concurrently, one installs and the other reports that it is waiting',
  onlyInFullRun,
  async (t) => {
    const root = await project(t);
    const npm = await heldNpm(root);
    const first = start(root, npm.env);
    await npm.isStarted();
    const second = start(root, npm.env, 'doctor');
    let said = '';
    second.stderr.on('data', (text) => (said += text));
    const line = `Process ${first.pid} is installing packages in this checkout: waiting for it …\n`;
    await until(
      'the second waits',
      () => said,
      (text) => text === line,
      deadline,
    );
    npm.begin();
    for (const { stdout, stderr } of await Promise.all([first, second])) assert.equal(stdout, 'hello', stderr);
    assert.equal(npm.pids().length, 1);
  },
);

for (const signal of ['SIGTERM', 'SIGKILL'] as const)
  test(`an installation killed by ${signal} does not block the next command`, onlyInFullRun, async (t) => {
    const root = await project(t);
    const npm = await heldNpm(root);
    const first = start(root, npm.env);
    await npm.isStarted();
    first.kill(signal);
    await until(
      'it ends',
      () => isAlive(first.pid!),
      (alive) => !alive,
      deadline,
    );
    const isLeft = signal === 'SIGKILL';
    await until(
      'npm ends with it',
      () => npm.pids().some(isAlive),
      (alive) => alive === isLeft,
      deadline,
    );
    const { stdout, stderr } = await start(root);
    assert.equal(stdout, 'hello', stderr);
    assert.doesNotMatch(stderr, /waiting/);
  });

test('packages with missing files in node_modules are reinstalled', onlyInFullRun, async (t) => {
  const root = await project(t);
  await start(root);
  const damages = ['words', 'words/package.json', '.package-lock.json'];
  for (const damage of damages) {
    rmSync(path.join(root, 'node_modules', damage), { recursive: true });
    const { stdout, stderr } = await start(root);
    assert.equal(stdout, 'hello', `${damage}: ${stderr}`);
    assert.ok(existsSync(path.join(root, 'node_modules', damage)), damage);
  }
  assert.equal((await start(root)).stderr, '');
});

test('help and dry runs install only what they need', onlyInFullRun, async (t) => {
  const root = await project(t);
  const lines = [
    'conformance --help',
    'help bench',
    'explain logs/',
    'follow runbook/',
    'rehearse conf/ --dry-run',
    '--output conformance list',
  ];
  for (const line of lines) {
    const { stdout, stderr } = await start(root, {}, ...line.split(' '));
    assert.equal(stdout, 'hello', stderr);
    assert.ok(!existsSync(path.join(root, 'node_modules/node')), line);
  }
  rmSync(path.join(root, 'node_modules'), { recursive: true });
  // npm turns the `--dry-run` of `npm run rehearse conf/ --dry-run` into this variable.
  const { stdout, stderr } = await start(root, { npm_config_dry_run: 'true' }, 'rehearse', 'conf/');
  assert.equal(stdout, 'hello', stderr);
  assert.ok(!existsSync(path.join(root, 'node_modules/node')));
  await start(root, {}, '--offline', 'conformance');
  assert.ok(existsSync(path.join(root, 'node_modules/node')));
});
