// Tests `--program` with real clients: the example programs, and a Java service with one planted bug at a time.
// Its verdicts on Apache's servers are replayed from `golden/verdicts`.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { execa } from 'execa';
import { projectRoot } from '../../base/paths/project-root.ts';
import { shellQuoted } from '../../base/text/own-command.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { runTable } from './conformance-table.fixture.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());
cpSync(path.join(projectRoot, 'examples/program'), folder.path, { recursive: true });
const inExample = (language: string) => ({ cwd: path.join(folder.path, language) });
const fixture = path.join(projectRoot, 'tools/lab/stock-clients/program/fixture');
// With --test-name-pattern, an await between two tests would let the `after` hook delete the folder too early.
const withCurl = { skip: await skipWithout('java', 'mvn', 'curl') };
const withGo = { skip: await skipWithout('go') };
const withProxy = { skip: await skipWithout('java', 'mvn', 'python3', 'unshare', 'ip') };
const withJava = { skip: await skipWithout('java', 'javac', 'mvn') };
const classPath = ['classes', 'dependency/*'].map((part) => path.join(folder.path, 'java/target', part)).join(':');

let built: Promise<unknown> | undefined;
async function buildJava(): Promise<void> {
  for (const name of ['Shop.java', 'Warehouse.java', 'Invoices.java'])
    cpSync(path.join(fixture, name), path.join(folder.path, 'java/src/main/java', name));
  await (built ??= execa('mvn', ['-B', '-q', 'compile', 'dependency:copy-dependencies'], inExample('java')));
}

/** Runs one row of the failure table with a program, and returns the exit code followed by the row's findings. */
async function verdictOf(command: readonly string[], row: string, ...options: readonly string[]) {
  const args = ['--program', command.map(shellQuoted).join(' '), '--row', row, ...options];
  const { exitCode, all, rows } = await runTable(args, { SHOP_HOME: folder.path });
  console.log(all);
  return [exitCode, ...(rows[0]?.findings ?? [])];
}

const shop = (bug: string) => [process.execPath, path.join(fixture, 'shop.ts'), classPath, bug];

const variants = {
  none: [0],
  'swallows-errors': [1, 'the program reports failed sends as acknowledged'],
  'sends-twice': [1, 'the program sends messages twice'],
  'consumer-drops': [1, 'the program skips stored messages'],
};

for (const [bug, expected] of Object.entries(variants))
  test(`the service with the bug "${bug}" gets its own verdict`, withJava, async () => {
    await buildJava();
    assert.deepEqual(await verdictOf(shop(bug), 'master killed'), expected);
  });

test('what a disconnected master of 5.5.1 loses is the fault of the server', withJava, async () => {
  await buildJava();
  const options = ['--target', 'apache:5.5.1', '--fail-on', 'loss'];
  const [exitCode, ...findings] = await verdictOf(shop('stale-route'), 'master disconnected', ...options);

  assert.equal(exitCode, 1);
  assert.equal(findings[0], 'the server loses acknowledged messages');
  assert.doesNotMatch(findings.join('; '), /the program/);
});

test('the Java example loses nothing', withJava, async () => {
  await buildJava();
  assert.deepEqual(
    await verdictOf(['java', `-Duser.home=${folder.path}`, '-cp', classPath, 'Orders'], 'NameServer lost'),
    [0],
  );
});

test('each way to send and to consume is followed without JSON lines', withJava, async () => {
  await buildJava();
  const command = ['java', `-Duser.home=${folder.path}`, '-cp', classPath, 'Warehouse'];
  assert.deepEqual(await verdictOf(command, 'master killed'), [0, 'messages end in a dead-letter topic']);
});

test('a slow, retrying service passes, and fails once its listener hangs', withJava, async () => {
  await buildJava();
  const command = ['java', `-Duser.home=${folder.path}`, '-cp', classPath, 'Invoices'];
  assert.deepEqual(await verdictOf([...command, 'none'], 'master killed'), [0]);
  assert.deepEqual(await verdictOf([...command, 'hangs'], 'master killed'), [1, 'a consumer stops committing']);
});

test('the Spring Boot example loses nothing', withCurl, async () => {
  await execa('mvn', ['-B', '-q', 'package'], inExample('spring'));
  const java = ['java', `-Duser.home=${folder.path}`, '-jar', path.join(folder.path, 'spring/target/shop.jar')];
  const program = `${java.map(shellQuoted).join(' ')} --server.port=$SWITCHLAB_PORT`;
  const load = 'curl -sS -d item=tea 127.0.0.1:$SWITCHLAB_PORT/orders';
  const { exitCode, all, rows } = await runTable(['--program', program, '--load', load, '--row', 'master killed']);
  assert.deepEqual([exitCode, ...rows[0]!.findings], [0], all);
  const {
    topics: [orders, reminders],
    scheduled,
  } = rows[0]!.result!.messages!;
  assert.deepEqual(
    [orders!.groups, reminders!.acknowledged],
    [[{ group: 'billing', delivered: orders!.acknowledged }], scheduled],
  );
});

test('the Go example loses nothing', withGo, async () => {
  await execa('go', ['build', '-buildvcs=false', '-o', 'orders', '.'], inExample('go'));
  assert.deepEqual(await verdictOf([path.join(folder.path, 'go/orders')], 'planned switch'), [0]);
});

test('the Python example loses nothing behind the Proxy', withProxy, async () => {
  await execa(
    'python3',
    ['-m', 'pip', 'install', '--quiet', '--target', '.', '-r', 'requirements.txt'],
    inExample('python'),
  );
  const command = ['env', `HOME=${folder.path}`, 'python3', path.join(folder.path, 'python/orders.py')];
  assert.deepEqual(await verdictOf(command, 'master killed', '--grpc'), [0]);
});
