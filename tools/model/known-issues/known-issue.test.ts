import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { satisfies, validRange } from 'semver';
import { parseDocument, visit } from 'yaml';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownRegressions } from '../../suite/report/known-issues.ts';
import { scenariosWithId } from '../../suite/report/scenarios/scenario-ids.ts';
import { readRequirements } from '../../suite/report/scenarios/requirements.ts';
import { issuesRemainingAfterFixes, knownIssues } from './known-issue.ts';
import { symptomsIn } from './symptom.ts';

const families = readRequirements();

test("an issue's affected range includes the releases on which it was seen, and excludes its fixed release", () => {
  for (const { id, affected, seen, fixed } of knownIssues()) {
    assert.notEqual(validRange(affected), null, id);
    for (const version of seen) assert.ok(satisfies(version, affected), `${id}: seen on ${version}`);
    assert.ok(fixed === null || !satisfies(fixed, affected), `${id}: fixed in ${fixed}`);
  }
});

test('each CTL-REG requirement corresponds to exactly one issue', () => {
  const { requirements } = families.find(({ family }) => family === 'CTL-REG')!;
  assert.deepEqual(
    knownRegressions().map(({ requirement }) => requirement),
    requirements.map(({ id }) => id),
  );
});

/** The steps that only older recordings of a scenario have. */
const replacedSteps: Readonly<Record<string, string>> = {
  'dledger-in-place-forced': 'every step of the plan succeeds',
};

test('signatures refer to existing scenarios and steps, and no log pattern matches the empty string', () => {
  for (const { id, shows = [], proof } of knownIssues()) {
    if (proof !== undefined) assert.notDeepEqual(scenariosWithId(proof.scenario), [], `${id}: ${proof.scenario}`);
    for (const { log, scenarios = [], steps = [] } of shows) {
      if (log !== undefined) assert.ok(!new RegExp(log).test(''), `${id}: ${log}`);
      for (const reference of scenarios) {
        const texts = scenariosWithId(reference).flatMap((scenario) => scenario.steps.map(({ text }) => text));
        for (const words of steps)
          assert.ok(
            words === replacedSteps[reference] || texts.some((text) => text.includes(words)),
            `${id}: no step of ${reference} has "${words}"`,
          );
      }
    }
  }
});

test('every id, check and field that an issue refers to is in the source of the lab', () => {
  const files = globSync(['tools/lab/**/*.ts', 'tools/base/waiting/*.ts'], { cwd: projectRoot }).filter(
    (file) => !/\.(test|fixture)\.ts$/.test(file),
  );
  const source = files.map((file) => readFileSync(path.join(projectRoot, file), 'utf8')).join('\n');
  const signatures = knownIssues()
    .flatMap((issue) => symptomsIn(issue, 'scenario').concat(symptomsIn(issue, 'audit')))
    .flatMap(({ failure }) => failure);
  const patterns = [
    ...signatures.flatMap(({ id = [] }) => id).map((id) => String.raw`\b(id: |id = .*|return )'${id}'`),
    ...signatures
      .flatMap(({ check = [] }) => check)
      .map(
        (check) =>
          String.raw`(violation\(|violationsFromRows\(|occurrenceViolations\(|countedViolation\(|check:|defineCheck\(\{\s+id:)\s*'${check}'`,
      ),
    ...signatures
      .flatMap(({ fields = {} }) => Object.keys(fields))
      .map((name) => String.raw`(\bfields: |FailureFields>? \{\n(  .*\n)*?  return ).*[{,]\s+${name}\b`),
  ];
  assert.ok(patterns.length > 30);
  assert.deepEqual(
    patterns.filter((pattern) => !new RegExp(pattern).test(source)),
    [],
  );
});

test('no text is cut short by a "#", which begins a YAML comment', () => {
  for (const { id } of knownIssues())
    visit(parseDocument(readFileSync(path.join(projectRoot, 'matrix/known-issues', `${id}.yaml`), 'utf8')), {
      Scalar: (_, { comment }) => assert.doesNotMatch(comment ?? '', /^\S/, id),
    });
});

test('a fix removes its issue, except for the symptoms that it does not cover', () => {
  const fixes = ['lone-master-acknowledges', 'timer-messages-dropped-after-three-tries'];
  const left = issuesRemainingAfterFixes(fixes).filter(({ id }) => fixes.includes(id));
  assert.deepEqual(
    left.flatMap(({ shows = [] }) => shows.map(({ scenarios }) => scenarios)),
    [['timers-due-on-full-disk/default'], undefined],
  );
});

test('a workaround that turns on ACL 2.0 names the credentials without which a failover loses all topics', () => {
  const workarounds = knownIssues().map(({ avoid }) => avoid?.text ?? '');
  const enabling = workarounds.filter((text) => text.includes('migrateAuthFromV1Enabled=true'));
  assert.notEqual(enabling.length, 0);
  for (const text of enabling) assert.match(text, /innerClientAuthenticationCredentials/);
});
