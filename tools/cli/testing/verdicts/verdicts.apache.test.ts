// The rows of the table of verdicts that start a JVM.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';
import { loneMaster } from '../../../suite/campaign/simulated/schedule.fixture.ts';
import type { Outputs } from './case.fixture.ts';
import { testVerdict } from './check.fixture.ts';
import { casesOf, inChild, inChildWithJson } from './outputs.fixture.ts';

const simulate = (folder: string, ...args: string[]) =>
  inChild(folder, ['campaign', '--simulated', '--target', '5.5.1', '--parallel', '1', ...args]);

function replay(folder: string, ...args: string[]): Promise<Outputs> {
  writeFileSync(`${folder}/schedule.json`, JSON.stringify(loneMaster));
  writeFileSync(`${folder}/known-failing.txt`, 'lone-master-acknowledges\n');
  return inChild(folder, ['campaign', '--simulated', '--target', '5.5.1', '--replay', 'schedule.json', ...args]);
}

const simulatedCases = casesOf('campaign --simulated', [
  {
    when: 'a replay shows a known issue',
    outcome: 'failed',
    says: /^Result: Failed by known issues .*lone-master-acknowledges/m,
    run: (folder) => replay(folder),
  },
  {
    when: 'the user has excused the known issue of a replay',
    outcome: 'passed',
    says: /^Result: Known issues: lone-master-acknowledges/m,
    run: (folder) => replay(folder, '--known-failing', 'known-failing.txt'),
  },
  {
    when: 'a build is compared with itself',
    outcome: 'passed',
    says: /^Result: This build has the same code/m,
    run: (folder) => simulate(folder, '--fail-on', 'new'),
  },
  {
    when: 'the time ends before the builds are compared',
    outcome: 'undecided',
    says: /^Result: The comparison with .* is inconclusive\./m,
    run: (folder) => simulate(folder, '--fail-on', 'new', '--baseline', '5.3.3', '--for', '0s'),
  },
]);

/** Bisects a scenario without faults on one release. The second run, for the JSON, comes from the cache. */
function bisect(folder: string, step: string, tags = ''): Promise<Outputs> {
  const given = 'Given a group of 2 controller-mode brokers with a new NameServer with an embedded controller';
  writeFileSync(`${folder}/my.feature`, `Feature: Mine\n  ${tags}\n  Scenario: mine\n    ${given}\n    ${step}\n`);
  return inChildWithJson(folder, ['bisect', 'my.feature:3', '--from', '5.5.1', '--to', '5.5.1', '--times', '1']);
}

const bisectCases = casesOf('bisect', [
  {
    when: 'the scenario passes',
    outcome: 'passed',
    says: /^Result: The scenario passes in 5\.5\.1\./m,
    run: (folder) => bisect(folder, 'Then the group is online'),
  },
  {
    when: 'the scenario fails',
    outcome: 'failed',
    says: /^Result: The scenario fails in 5\.5\.1\./m,
    run: (folder) => bisect(folder, 'Then the group stays offline'),
  },
  {
    when: 'no release can run the scenario',
    outcome: 'undecided',
    says: /^Result: It is not known in which releases the scenario fails\./m,
    run: (folder) => bisect(folder, 'Then the group is online', '@identity-by-address'),
  },
]);

async function clients(folder: string, feature: string): Promise<Outputs> {
  const up = await inChild(folder, ['cluster', 'up', '--name', 'verdict']);
  try {
    assert.equal(up.exitCode, 0, up.terminal);
    return await inChild(folder, ['clients', feature, '--name', 'verdict', '--messages', '10']);
  } finally {
    await inChild(folder, ['cluster', 'down', '--name', 'verdict']);
  }
}

const clientsCases = casesOf('clients', [
  {
    when: 'the feature works',
    outcome: 'passed',
    says: /^Result: Every tested feature works/m,
    run: (folder) => clients(folder, 'transaction'),
  },
  {
    when: 'the brokers lack enablePropertyFilter',
    outcome: 'failed',
    says: /^Result: A feature marked above does not work/m,
    run: (folder) => clients(folder, 'sql'),
  },
]);

const withoutSimulator = await skipWithoutSimulator();
const withoutJava = await skipWithout('java', 'javac', 'mvn');
for (const row of simulatedCases) testVerdict(row, { skip: withoutSimulator });
for (const row of [...bisectCases, ...clientsCases]) testVerdict(row, { skip: withoutJava });
