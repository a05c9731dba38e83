import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { startCommand } from '../../base/command.fixture.ts';
import { skipWithoutSimulator } from '../../lab/host/simulated/simulator.fixture.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { publishableRun } from '../../suite/published/publishable.ts';
import { compareRuns } from '../../suite/published/run-differences.ts';
import { renderAnnotations } from '../../suite/report/outputs/github.ts';
import { readReport } from '../../suite/report/outputs/write.ts';

const conformance = (output: string, ...args: string[]) =>
  startCommand([
    'tools/cli/switchlab.ts',
    'conformance',
    '--target',
    '5.5.1',
    '--parallel',
    '1',
    '--output',
    output,
    ...args,
  ]);

const scenario = (title: string, { fault, outcome }: { fault: string; outcome: string }) => `
  Scenario: ${title}
    Given brokers that wait for every in-sync replica
    And a group under one controller, with traffic
    When ${fault}
    Then ${outcome}
    And no acknowledged message is lost`;

describe('conformance --simulated', { skip: await skipWithoutSimulator() }, () => {
  test("judges a user's scenarios, and gives equal ones the same history", async () => {
    await using folder = await temporaryFolder();
    const feature = `${folder.path}/own.feature`;
    const out = `${folder.path}/out`;
    const passing = { fault: 'the master loses power', outcome: 'another replica becomes master and accepts writes' };
    const failing = { fault: 'the master is killed', outcome: 'no other replica becomes master' };
    const texts = [passing, failing, passing].map((steps, i) => scenario(`number ${i}`, steps));
    writeFileSync(feature, `Feature: Own${texts.join('\n')}`);
    const { exitCode, stdout, all } = await conformance(out, feature, '--simulated', '--no-endings', '--name', 'own');
    assert.equal(exitCode, 1, all);
    assert.match(stdout, /^Result: In simulation: [^]*To repeat it:\n.* --simulated /m);
    const { scenarios } = readReport(`${out}/own`).report;
    assert.deepEqual(
      scenarios.map(({ verdict }) => verdict),
      ['pass', 'fail', 'pass'],
    );
    const [first, other, again] = scenarios.map(({ evidence }) =>
      readFileSync(`${out}/own/${evidence}/attempts.jsonl`, 'utf8'),
    );
    assert.ok(first === again && first !== other);
  });

  test('finds a known loss, lists what needs real processes, and never counts as real', async () => {
    await using folder = await temporaryFolder();
    const real = [
      'active-broker-metric',
      'epoch-file',
      'jraft-paused-master',
      'stock-client-failover/go-killed',
      'upgrade-fixed-roles',
    ];
    const { exitCode, stdout, all } = await conformance(
      folder.path,
      'master-and-slave-cut-from-controllers',
      ...real,
      '--simulated',
      '--name',
      'own',
    );
    assert.equal(exitCode, 1, all);
    assert.deepEqual(
      /that need real processes:\n {2}\S+ \S+ conformance -- --target .* --seed 1 (.*)/
        .exec(stdout)?.[1]
        ?.split(' ')
        .sort(),
      real,
    );
    const { report } = readReport(`${folder.path}/own`);
    assert.ok(report.scenarios.some(({ knownIssues }) => knownIssues?.includes('lone-master-acknowledges')));
    assert.throws(() => publishableRun(report, false), /--simulated/);
    assert.throws(() => compareRuns(report, { ...report, simulated: undefined }), /was simulated/);
    assert.match(renderAnnotations(report)[0]!, /\(simulated\)/);
    assert.equal((await conformance(folder.path, 'master-reelected', '--baseline', 'own')).exitCode, 3);
    assert.equal((await conformance(folder.path, '--simulated', '--target', 'reference')).exitCode, 3);
  });
});
