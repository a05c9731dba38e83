import assert from 'node:assert/strict';
import { test } from 'node:test';
import { transformSync } from 'esbuild';
import { isGuideSection, statementSections } from '../../report/statements/sections.ts';
import { changedFiles } from '../source-changes.ts';
import { violationsOfSetting } from './generate.ts';
import { scenariosOfStatement } from './run-violations.ts';
import { violationScore } from './summary.ts';
import { allViolations, isViolationSelected } from './violation.ts';

const violations = allViolations();
const statements = statementSections()
  .filter(isGuideSection)
  .flatMap((section) => section.statements.map(({ id }) => id));

test('every violation applies to the current sources, and leaves them valid', () => {
  const changed = new Set(violations.flatMap((violation) => Array.from(changedFiles(violation).values())));
  for (const source of changed) transformSync(source, { loader: 'ts' });
  assert.ok(changed.size > 50);
});

test('a violation whose text is gone is an error that names it', () => {
  const changes = [{ file: 'reference-impl/ha/epochs.ts', from: 'no such text', to: '' }];
  assert.throws(
    () => changedFiles({ name: 'old/one', changes }),
    /old\/one no longer applies: .*epochs\.ts .* 0 times/,
  );
});

test('every statement of the guide has scenarios and two observable violations, and no other statement has any', () => {
  const observable = violations.filter(({ unobservable }) => unobservable === undefined);
  const byStatement = Map.groupBy(observable, ({ statement }) => statement);
  assert.deepEqual([...byStatement.keys()].sort(), statements.toSorted());
  for (const [statement, planted] of byStatement) {
    assert.ok(planted.length >= 2, statement);
    assert.ok(scenariosOfStatement(statement).length > 0, statement);
  }
});

test('a count gets fifteen kinds of violation, each with the value that the server then uses', () => {
  const setting = { statement: 'S', statements: { 'another-default': 'D' }, ignored: '1', anotherDefault: '2' };
  const generated = violationsOfSetting('count', { ...setting, type: 'count', neighbour: 'other', read: 'by sends' });
  assert.deepEqual(
    generated.map(({ name, statement, wrongSetting, unobservable }) => [
      name,
      statement,
      wrongSetting.expression,
      unobservable,
    ]),
    [
      ['count/ignored', 'S', '1', undefined],
      ['count/another-default', 'D', "'count' in planted.given ? value : 2", undefined],
      ['count/neighbour', 'S', 'config.other', undefined],
      ['count/halved', 'S', 'Math.floor(value / 2)', undefined],
      ['count/doubled', 'S', 'value * 2', undefined],
      ['count/one-less', 'S', 'value - 1', undefined],
      ['count/one-more', 'S', 'value + 1', undefined],
      ['count/two-replicas-only', 'S', 'planted.hasThreeReplicas ? 1 : value', undefined],
      ['count/single-messages-only', 'S', 'planted.isBatch ? 1 : value', undefined],
      ['count/not-for-delayed', 'S', "planted.sent === 'delayed' ? 1 : value", undefined],
      ['count/not-for-timer', 'S', "planted.sent === 'timer' ? 1 : value", undefined],
      ['count/not-for-transactional', 'S', "planted.sent === 'transactional' ? 1 : value", undefined],
      ['count/forgotten-after-reconnection', 'S', 'planted.hasReconnected ? 1 : value', undefined],
      ['count/forgotten-after-restart', 'S', 'planted.hasRestarted ? 1 : value', undefined],
      ['count/forgotten-after-failover', 'S', 'planted.hasFailedOver ? 1 : value', undefined],
    ],
  );
});

test('violations are selected by name, by setting and by statement', () => {
  const selected = (name: string) => violations.filter((violation) => isViolationSelected(name, violation)).length;
  assert.equal(selected('asyncLearner/ignored'), 1);
  assert.equal(selected('asyncLearner'), 8);
  assert.equal(selected('CTL-CMP-01'), 2);
  assert.equal(selected('guide'), violations.length);
});

test('the score leaves out unobservable violations, and counts only detected ones', () => {
  const outcomes = ['detected', 'misattributed', 'inconclusive', 'missed', 'unobservable'] as const;
  assert.equal(
    violationScore(outcomes.map((outcome) => ({ outcome }))),
    'Detected 1 of 4 observable violations of the guide; 1 misattributed, 1 inconclusive, 1 missed, 1 unobservable.',
  );
});
