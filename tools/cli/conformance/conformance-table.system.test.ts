import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';
import { shellQuoted } from '../../base/text/own-command.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { runTable } from './conformance-table.fixture.ts';

const orders = `${shellQuoted(process.execPath)} tools/api/fixture/orders.ts`;

test('--cluster leads its report with the table, and writes no secret of the topology', onlyInFullRun, async () => {
  await using folder = await temporaryFolder();
  const topology = path.join(folder.path, 'cluster.yaml');
  const config = '{ allAckInSyncStateSet: true, minInSyncReplicas: 1, +objectStoreSecretKey: EXAMPLE_SECRET }';
  const group = `{ group: broker-a, release: new, roles: elected, replicas: 2, config: ${config} }`;
  writeFileSync(topology, `namesrvs: [{ release: new, controller: true }]\nbrokers: [${group}]\n`);
  const { exitCode, all, files } = await runTable([
    '--cluster',
    topology,
    '--target',
    'reference',
    '--profile',
    'compressed',
    '--without',
    'timer,stock-clients',
    '--row',
    'master killed',
    'planned switch',
  ]);
  assert.equal(exitCode, 0, all);
  assert.match(all, /^master killed +yes +.* no\b/m);
  assert.match(files['report.html']!, /had these kinds: ordinary, batch, ordered, quiet, delayed, transactional, pop/);
  assert.match(files['failures.json']!, /"kind": "batch",\s+"acknowledged": [1-9]/);
  assert.match(all, /^planned switch +yes +.* no\b/m);
  assert.match(
    files['report.html']!,
    /class="verdict">In the worst of 2 failures: writes continue.*lacks the bugs of Apache/,
  );
  assert.doesNotMatch([all, ...Object.values(files)].join(), /EXAMPLE_SECRET/);
});

test('a correct program gets its row in the terminal, HTML, JSON and JUnit', async () => {
  const { exitCode, all, files, rows } = await runTable(['--program', orders, '--row', 'master killed']);
  assert.equal(exitCode, 0, all);
  assert.match(all, /In 1 scenario: every acknowledged message is stored and processed/);
  assert.ok(rows[0]!.result!.messages!.acknowledged > 0);
  assert.match(files['report.html']!, /<th scope="col">Missed/);
  assert.match(files['junit.xml']!, /name="program-master-killed"[^]*<system-out>Acknowledged: \d+\nLost: 0/);
});

test('a service without JSON lines is judged on its own topics, under --load and --feed', onlyInFullRun, async () => {
  const node = shellQuoted(process.execPath);
  const call = `setInterval(() => fetch('http://127.0.0.1:' + process.env.SWITCHLAB_PORT).catch(() => {}), 100)`;
  const load = ['--load', `TOKEN=EXAMPLE_SECRET ${node} -e ${shellQuoted(call)}`, '--feed', 'payments=payment {n}'];
  const { exitCode, all, files } = await runTable([
    '--program',
    `${node} tools/api/fixture/service.ts`,
    ...load,
    '--row',
    'master killed',
  ]);
  assert.equal(exitCode, 0, all);
  assert.match(all, /Topic orders: [1-9]\d+ acknowledged, no consumer/);
  assert.match(all, /Topic payments: ([1-9]\d+) acknowledged, \1 delivered to billing/);
  assert.match(all, /Traffic does not show whether/);
  const { 'journal.ndjson': _journal, ...reports } = files;
  assert.match(Object.values(reports).join(), /^received payment 1$/m);
  assert.doesNotMatch([all, ...Object.values(reports)].join(), /EXAMPLE_SECRET/);
});

test('a load that cannot be started ends the run with exit code 3', onlyInFullRun, async () => {
  const { exitCode, all } = await runTable(['--program', 'sleep 600', '--load', './missing', '--row', 'master killed']);
  assert.equal(exitCode, 3, all);
  assert.match(all, /The load exited[^]*missing/);
});

test('an outage beyond --max-outage or --max-queue-outage fails the run', onlyInFullRun, async () => {
  const limits = ['--max-outage', '0s', '--max-queue-outage', '0s', '--max-duplicates', '100000'];
  const { exitCode, all, rows } = await runTable(['--program', orders, '--row', 'master paused', ...limits]);
  assert.equal(exitCode, 1, all);
  assert.deepEqual(rows[0]!.findings, Array(3).fill('the program stops for too long'));
  const { consuming, worstQueue } = rows[0]!.result!;
  assert.ok(worstQueue!.stoppedMs >= consuming!.stoppedMs);
});

test('duplicates beyond --max-duplicates fail the run', onlyInFullRun, async () => {
  const repeating = `${orders} | sed -u '/processed/p'`;
  const { exitCode, all, rows } = await runTable([
    '--program',
    repeating,
    '--row',
    'planned switch',
    '--max-duplicates',
    '5',
  ]);
  assert.equal(exitCode, 1, all);
  assert.deepEqual(rows[0]!.findings, ['more messages are processed twice than the limit allows']);
});

test('the output of a program that exits is quoted as text, with exit code 3', onlyInFullRun, async () => {
  const { exitCode, all, files } = await runTable([
    '--program',
    "echo '<script>x</script>'; exit 1",
    '--row',
    'master killed',
  ]);
  assert.equal(exitCode, 3, all);
  assert.match(all, /exited with exit code 1:\s+<script>x/);
  assert.doesNotMatch(files['report.html']!, /<script>x/);
});

test('a program fills its row of the compatibility table', onlyInFullRun, async () => {
  const cells = ['table-controller-mode/old-namesrv-standalone-controller', 'table-no-controller/old-namesrv'];
  const { exitCode, all, files } = await runTable([...cells, '--program', orders, '--no-endings']);
  assert.equal(exitCode, 0, all);
  assert.match(files['report.json']!, /"recovery": \{\s+"client": "program"/);
});

test('an unknown row is refused with the list of rows', async () => {
  const { exitCode, all } = await runTable(['--program', orders, '--row', 'master kiled']);
  assert.equal(exitCode, 3);
  assert.match(all, /There is no row "master kiled"[^]*planned switch/);
});
