import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { cases } from './cases.fixture.ts';
import { diagnose, findingLocations } from '../diagnose.ts';
import { readDeployment, type DeploymentRequest } from '../../../model/deployment/read/read-deployment.ts';
import { issueCases } from '../rules/D19-versions/issues.ts';
import { ruleFolders, rules } from '../rules/index.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

interface Expected {
  readonly arguments: readonly string[];
  readonly findings: readonly { rule: string; case: string; file: string; line: number }[];
}

const samples = path.join(import.meta.dirname, '../rules');
const configs = path.join(projectRoot, 'configs/samples');

function read(base: string, args: Partial<DeploymentRequest> = {}) {
  const { clusters, leftOut } = readDeployment({ base, paths: ['.'], ...args });
  const findings = diagnose(...clusters);
  // Only a wrong command may leave a file of a sample unread.
  if (!findings.some(({ rule }) => ['D31', 'D34'].includes(rule.id))) assert.deepEqual(leftOut, []);
  return findings
    .flatMap((finding) =>
      findingLocations(finding).map(({ path: file, line }) => ({
        rule: finding.rule.id,
        case: finding.caseName,
        file,
        line,
      })),
    )
    .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
}

const sortKey = ({ rule, case: name, file, line }: Expected['findings'][number]) =>
  `${file}:${String(line).padStart(4, '0')} ${rule}/${name}`;

function optionsOf(args: readonly string[]): Partial<DeploymentRequest> {
  const options: Record<string, string[]> = {};
  let last: string[] = [];
  const names: Record<string, string> = {
    '--store': 'stores',
    '--controller-store': 'controllerStores',
    '--version': 'versions',
    '--probe': 'probes',
  };
  for (const arg of args) {
    if (arg.startsWith('--')) options[names[arg]!] = last = [];
    else last.push(arg);
  }
  return options;
}

function expectedOf(sample: string): Expected {
  return JSON.parse(readFileSync(path.join(samples, sample, 'expected.json'), 'utf8')) as Expected;
}

/** The rules with realistic sample files. Smaller variations are in `clusters.fixture.ts`. */
const folders = ruleFolders.filter((folder) => existsSync(path.join(samples, folder, 'bad')));

for (const folder of folders) {
  test(`${folder}: the bad sample yields the expected findings, and the near miss none`, () => {
    const bad = expectedOf(`${folder}/bad`);
    const { id } = rules[ruleFolders.indexOf(folder)]!;
    assert.ok(bad.findings.some(({ rule }) => rule === id));
    // Ignore the known issues (D19) that naming a release brings, except in D19's own sample.
    // The advice to leave DLedger mode is no mistake either, nor is the small layout of a sample (D98).
    const relevant = (findings: ReturnType<typeof read>) =>
      findings.filter(
        (finding) =>
          (!['D19', 'D98'].includes(finding.rule) || id === finding.rule) &&
          `${finding.rule}/${finding.case}` !== 'D26/leave',
      );
    const expected = bad.findings.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
    assert.deepEqual(relevant(read(path.join(samples, folder, 'bad'), optionsOf(bad.arguments))), expected);
    const nearMiss = expectedOf(`${folder}/near-miss`);
    assert.deepEqual(nearMiss.findings, []);
    assert.deepEqual(relevant(read(path.join(samples, folder, 'near-miss'), optionsOf(nearMiss.arguments))), []);
  });
}

test('every case of every rule is covered by a sample or a test cluster', () => {
  const inSamples = folders.flatMap((folder) =>
    expectedOf(`${folder}/bad`).findings.map((it) => `${it.rule}/${it.case}`),
  );
  const seen = new Set([...inSamples, ...cases.flatMap(({ finds }) => finds)]);
  // known-issues.test.ts covers the cases for known issues.
  const all = rules.flatMap(({ id, cases: ruleCases }) => Object.keys(ruleCases).map((name) => `${id}/${name}`));
  assert.deepEqual(
    all.filter((name) => !seen.has(name) && !Object.keys(issueCases).includes(name.replace('D19/', ''))),
    [],
  );
});

test('the samples for users have no findings, except for a note on each synchronous pair of 4.9', () => {
  assert.deepEqual(read(configs, { paths: ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'] }), []);
  assert.deepEqual(read(path.join(configs, 'production')), []);
  assert.deepEqual(
    read(path.join(configs, 'production-4.9'), { versions: ['4.9.7'] })
      .filter(({ rule }) => rule !== 'D19')
      .map((finding) => finding.case),
    ['needed-slave', 'needed-slave', 'needed-slave'],
  );
});

test('the production sample is read with the right groups, controllers and NameServers', () => {
  const { deployment } = readDeployment({ base: configs, paths: ['production'] });
  assert.equal(deployment.groups.length, 3);
  assert.equal(deployment.controllerModeBrokers.length, 6);
  assert.equal(deployment.controllerGroups.length, 1);
  assert.equal(deployment.namesrvs.length, 2);
  assert.ok(existsSync(path.join(configs, 'production-4.9/broker-c-1.conf')));
});
