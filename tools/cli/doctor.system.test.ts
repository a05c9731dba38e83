import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInProcess } from './in-process.fixture.ts';

const samples = 'tools/operate/doctor/rules';

const doctor = (...args: string[]) => runInProcess('doctor.ts', args);

test('doctor exits with 0 on a sound configuration, and lists its assumptions and what it did not check', async () => {
  const { exitCode, stdout } = await doctor('configs/samples/production', '--strict');
  assert.match(stdout, /^11 files: no problems found\.\nChecked: .*3 controllers.* as release 5\.3\.3/);
  assert.match(stdout, /^Not checked: stores \(--store\)\.$/m);
  assert.equal(exitCode, 0);
});

test('doctor exits with 1 on an error, and prints its location, effect, remedy, source and scenario', async () => {
  const { exitCode, stdout } = await doctor(`${samples}/D04-controller-addr/bad`);
  assert.equal(exitCode, 1);
  const places = [
    'broker-a-0.conf',
    'broker-a-0.conf:8',
    'effect RocketMQ reads',
    'semicolons',
    'docs/en/controller/deploy.md',
    'features/replication/finding-controllers.feature:',
  ];
  for (const part of places) assert.ok(stdout.includes(part), `${part} in ${stdout}`);
  assert.ok(!stdout.includes('\u001B'));
});

test('warnings fail the check only with --strict', async () => {
  const sample = `${samples}/D22-learners/bad`;
  assert.equal((await doctor(sample)).exitCode, 0);
  assert.equal((await doctor(sample, '--strict')).exitCode, 1);
});

test('the json, sarif and github formats produce complete output', async () => {
  const sample = `${samples}/D04-controller-addr/bad`;
  const json = await doctor(sample, '--format', 'json');
  const sarif = await doctor(sample, '--format', 'sarif');
  const github = await doctor(sample, '--format', 'github');
  assert.equal((JSON.parse(json.stdout) as { findings: unknown[] }).findings.length, 2);
  assert.equal((JSON.parse(sarif.stdout) as { version: string }).version, '2.1.0');
  assert.match(
    github.stdout,
    /^::error file=tools\/operate\/doctor\/rules\/D04-controller-addr\/bad\/broker-a-0\.conf,line=8,title=D4 /,
  );
});

test('the error for a missing folder suggests a sample command that works', async () => {
  const { stderr } = await doctor('conf/');
  const [, sample] = /^To try it on sample files: .* -- (\S+)$/m.exec(stderr)!;
  assert.equal((await doctor(sample!)).exitCode, 0);
});

test('a usage error exits with 3, and prints the reason to stderr', async () => {
  for (const args of [[], ['nowhere.conf'], ['configs/samples', '--format', 'xml'], ['--colour']]) {
    const { exitCode, stderr, stdout } = await doctor(...args);
    assert.equal(exitCode, 3);
    assert.equal(stdout, '');
    assert.ok(stderr.length > 0);
  }
});
