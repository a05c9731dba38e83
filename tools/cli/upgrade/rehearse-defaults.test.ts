import assert from 'node:assert/strict';
import { appendFileSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { writeResultsMarker } from '../../lab/machine/results-marker.ts';
import type { StepsFile } from '../../operate/upgrade/runbook/steps-file.ts';
import { dryRunIn } from './dry-run-command.fixture.ts';

const inProject = (pattern: string) => globSync(path.join(projectRoot, pattern));
const oldCluster = inProject('configs/samples/production-4.9/{namesrv,broker-a}-*.conf');
const singleGroup = inProject('configs/samples/production/{namesrv,controller,broker-a}-*.conf');
const upgrade = [...oldCluster, '--from', '4.9.7', '--to', '5.5.1'];

const read = (folder: string, file: string) => readFileSync(path.join(folder, 'results', file), 'utf8');

test('no runbook is written for a release that nobody named', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  writeFileSync(plan, 'steps: [{ for: each NameServer, steps: [stop, upgrade, start] }]');
  for (const args of [[], ['--from', '4.9.7'], ['--from', '4.9.7', '--plan', plan]]) {
    const { exitCode, stderr } = await dryRunIn(folder.path, [...oldCluster, ...args]);
    assert.equal(exitCode, 3, stderr);
    assert.match(stderr, /--to 5\.5\.1/);
    assert.equal(existsSync(path.join(folder.path, 'results/run/runbook.md')), false);
  }
  assert.equal((await dryRunIn(folder.path, [...singleGroup, '--from', '5.3.3'])).exitCode, 3);
  await dryRunIn(folder.path, [...singleGroup, '--from', '5.5.1', '--goal', 'restart']);
  assert.match(read(folder.path, 'run/runbook.md'), /This runbook keeps the release, 5\.5\.1/);
});

test('a single group is closed before its slaves stop, unless that risk is accepted by name', async () => {
  await using folder = await temporaryFolder();
  const restart = [...singleGroup, '--goal', 'restart', '--from', '5.5.1', '--to', '5.5.1'];
  const verbs = () => (JSON.parse(read(folder.path, 'run/steps.json')) as StepsFile).steps.map(({ verb }) => verb);
  await dryRunIn(folder.path, restart);
  assert.deepEqual(verbs().slice(0, 3), ['forbid writes', 'wait', 'stop']);
  const entry = '- { finding: upgrade/half-written-message-survives-crash, reason: our consumers use no tags }';
  writeFileSync(path.join(folder.path, 'accept.yaml'), entry);
  await dryRunIn(folder.path, [...restart, '--accept', 'accept.yaml']);
  assert.equal(verbs()[0], 'stop');
});

test('recheckReputOffsetFromCq is an open decision, and is set only on request', async () => {
  await using folder = await temporaryFolder();
  const dledger = [...inProject('matrix/modes/dledger'), '--goal', 'new-release', '--from', '5.3.3', '--to', '5.5.1'];
  const decision = /finding: upgrade\/dledger-crash-hides-messages.*\n.*recheckReputOffsetFromCq=true .* unproved/;
  assert.match((await dryRunIn(folder.path, dledger)).stdout, decision);
  assert.doesNotMatch(read(folder.path, 'run/window.md'), /recheckReputOffsetFromCq/);
  const chosen = await dryRunIn(folder.path, [...dledger, '--configure', 'recheckReputOffsetFromCq=true']);
  assert.doesNotMatch(chosen.stdout, decision);
  assert.match(read(folder.path, 'run/window.md'), /recheckReputOffsetFromCq/);
});

test('a repeated --name replaces an untouched dry run, and refuses an edited one', async () => {
  await using folder = await temporaryFolder();
  const withControllers = [...upgrade, '--controllers', 'mq1,mq2,mq3'];
  await dryRunIn(folder.path, withControllers);
  assert.equal((await dryRunIn(folder.path, withControllers)).exitCode, 2);
  assert.equal(existsSync(path.join(folder.path, 'results/run.1')), false);
  const edited = ['new-conf/broker-a-0.conf', 'new-controllers/mq1/controller.conf', 'runbook.md'];
  for (const file of edited) appendFileSync(path.join(folder.path, 'results/run', file), '# mine\n');
  for (const attempt of ['first', 'second']) {
    const { exitCode, stderr } = await dryRunIn(folder.path, withControllers);
    assert.equal(exitCode, 3, attempt);
    for (const file of edited) {
      assert.ok(stderr.includes(file), stderr);
      assert.match(read(folder.path, `run/${file}`), /# mine/);
    }
  }
});

test('a repeated --name moves aside a real rehearsal, and results that have no checksums', async () => {
  await using folder = await temporaryFolder();
  const results = path.join(folder.path, 'results/run');
  await dryRunIn(folder.path, upgrade);
  writeFileSync(path.join(results, 'verdict.json'), '{}');
  writeResultsMarker(results, filesBelow(results));
  assert.match((await dryRunIn(folder.path, upgrade)).stdout, /results\s+are\s+now\s+in\s+results\/run\.1\./);
  assert.deepEqual(
    [read(folder.path, 'run.1/verdict.json'), existsSync(path.join(results, 'verdict.json'))],
    ['{}', false],
  );

  rmSync(path.join(results, 'checksums.json'));
  appendFileSync(path.join(results, 'runbook.md'), '# mine\n');
  await dryRunIn(folder.path, upgrade);
  assert.match(read(folder.path, 'run.2/runbook.md'), /# mine/);
});
