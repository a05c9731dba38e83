import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import {
  computeRequirementCoverage,
  type RequirementFamily,
  isCoverageComplete,
  parseRequirements,
  readRequirements,
  renderCoverage,
  taggedScenarios,
} from './requirements.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const families: readonly RequirementFamily[] = [
  {
    family: 'CTL-DEP',
    about: 'deployment',
    requirements: [
      { id: 'CTL-DEP-01', page: 'deploy', text: 'one' },
      { id: 'CTL-DEP-02', page: 'deploy', text: 'two' },
      { id: 'CTL-DEP-03', page: 'deploy', text: 'three' },
      { id: 'CTL-DEP-04', page: 'deploy', text: 'four', none: 'cannot be seen' },
    ],
  },
];

const gherkin = `
@CTL-DEP-01
Feature: f
  Background:
    Given a cluster

  Scenario: plain
    Then nothing

  @CTL-DEP-02 @slow
  Rule: r
    Scenario Outline: o
      Then <x>

      @CTL-DEP-03
      Examples:
        | x |
        | 1 |

      Examples:
        | x |
        | 2 |
`;

test('a scenario has the tags of its feature, rule and table of examples', () => {
  const uri = 'f.feature';
  assert.deepEqual(taggedScenarios(uri, gherkin), [
    { uri, line: 7, name: 'plain', requirements: ['CTL-DEP-01'], tags: ['CTL-DEP-01'] },
    {
      uri,
      line: 18,
      name: 'o',
      requirements: ['CTL-DEP-01', 'CTL-DEP-02', 'CTL-DEP-03'],
      tags: ['CTL-DEP-01', 'CTL-DEP-02', 'slow', 'CTL-DEP-03'],
    },
    {
      uri,
      line: 12,
      name: 'o',
      requirements: ['CTL-DEP-01', 'CTL-DEP-02'],
      tags: ['CTL-DEP-01', 'CTL-DEP-02', 'slow'],
    },
  ]);
});

test('a table of examples without a row tests nothing', () => {
  const coverage = computeRequirementCoverage(
    families,
    taggedScenarios('f.feature', gherkin.replace('        | 1 |\n', '')),
  );
  assert.match(renderCoverage(coverage), /CTL-DEP-03 {3}three\n +MISSING/);
});

test('coverage is complete when every requirement has a scenario or a reason', () => {
  const coverage = computeRequirementCoverage(families, taggedScenarios('f.feature', gherkin));
  assert.equal(isCoverageComplete(coverage), true);
  assert.match(renderCoverage(coverage), /^Result: Every statement .*\nall: .*\nNot tested: .*\nNext: Run /m);
  assert.match(renderCoverage(coverage), /3 of 4 have a scenario \(75 %\), .*1 untested with a reason, 0 are MISSING/);
});

test('an unknown requirement tag is reported with its file', () => {
  const planted = gherkin.replace('@slow', '@CTL-DEP-99');
  const coverage = computeRequirementCoverage(families, taggedScenarios('f.feature', planted));
  assert.equal(isCoverageComplete(coverage), false);
  assert.match(renderCoverage(coverage), /^Result: .* do not match: see .*@CTL-DEP-99[^]*^Next: Correct /m);
  assert.match(renderCoverage(coverage), /UNKNOWN TAG @CTL-DEP-99 in f\.feature/);
});

test('a requirement lists the planted defects that its scenarios detect, or is unproved', () => {
  const proofs = [{ name: 'forgets-all', proves: ['CTL-DEP-01'] }];
  const coverage = computeRequirementCoverage(families, taggedScenarios('f.feature', gherkin), proofs);
  const text = renderCoverage(coverage, true);
  assert.match(text, /CTL-DEP-01 {3}one\n +f\.feature: plain\n(?: +f\.feature: o\n)+ +proved by forgets-all\n/);
  assert.match(text, /CTL-DEP-02 {3}two\n(?: +f\.feature: o\n)+ +unproved\n/);
  assert.match(text, /CTL-DEP-04 {3}four\n +none: cannot be seen\n/);
  assert.match(text, /1 is proved/);
});

test('a requirement with neither a scenario nor a reason is reported as missing', () => {
  const coverage = computeRequirementCoverage(
    families,
    taggedScenarios('f.feature', gherkin.replace('@CTL-DEP-03', '')),
  );
  assert.equal(isCoverageComplete(coverage), false);
  assert.match(renderCoverage(coverage), /CTL-DEP-03 {3}three\n +MISSING/);
});

test('a reason for having no scenario is stale once the requirement has one', () => {
  const coverage = computeRequirementCoverage(
    families,
    taggedScenarios('f.feature', gherkin.replace('@slow', '@CTL-DEP-04')),
  );
  assert.equal(isCoverageComplete(coverage), false);
  assert.match(renderCoverage(coverage), /STALE REASON, it has a scenario: cannot be seen/);
});

test('a duplicate id, an id in the wrong family and unknown keys are rejected', () => {
  const entry = (family: string, ids: readonly string[]) =>
    `- family: ${family}\n  about: x\n  requirements: [${ids.map((id) => `{ id: ${id}, page: p, text: t }`).join(', ')}]\n`;
  assert.throws(() => parseRequirements(entry('CTL-DEP', ['CTL-DEP-01', 'CTL-DEP-01'])), /twice/);
  assert.throws(() => parseRequirements(entry('CTL-DEP', ['CTL-CFG-01'])), /family/);
  assert.throws(() => parseRequirements(entry('CTL-DEP', ['CTL-DEP-01, more'])), /:3 .*unknown keys: more/);
});

test('requirements.yaml has the expected number of requirements in each family', () => {
  const file = path.join(projectRoot, 'matrix/requirements.yaml');
  const counts = parseRequirements(readFileSync(file, 'utf8')).map(
    ({ family, requirements }) => `${family.slice(4)} ${requirements.length}`,
  );
  // The result must be cached, because a report reads the requirements for each failure.
  assert.equal(readRequirements(), readRequirements());
  const expected = 'DEP 10, CFG 18, BRK 21, PAR 14, CMP 20, UPG 16, DSN 23, ID 14, OPS 10, PND 4, ACC 3, RIP 5';
  // A test of the known issues covers the regressions.
  assert.equal(counts.filter((count) => !count.startsWith('REG')).join(', '), expected);
});
