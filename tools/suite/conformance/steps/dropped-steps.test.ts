import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AstBuilder, GherkinClassicTokenMatcher, Parser } from '@cucumber/gherkin';
import { findIgnoredFeatureLines, ignoredFeatureLineText } from './dropped-steps.ts';

const step = 'the master is killed';

function problemsOf(...lines: readonly string[]): string {
  const source = ['Feature: Failover', ...lines].join('\n');
  const { feature } = new Parser(new AstBuilder(() => 'id'), new GherkinClassicTokenMatcher()).parse(source);
  const dropped = findIgnoredFeatureLines(feature!, source, (text) => text === step, new Set(['id']));
  return dropped.map((droppedLine) => `${droppedLine.line}: ${ignoredFeatureLineText(droppedLine)}`).join('\n');
}

test('a mistyped keyword is reported with its line', () => {
  assert.match(problemsOf('Rule: r', 'Scenario: s', `Wehn ${step}`, 'Then it works'), /^4: "Wehn .*would not run/);
  assert.match(problemsOf('scenario: s', 'Then it works'), /^2: "scenario: s"/);
});

test('a scenario without steps is reported', () => {
  assert.match(problemsOf('Scenario: s'), /^2: the scenario "s" has no steps/);
});

test('prose that wraps before a keyword is not reported', () => {
  assert.equal(problemsOf('Scenario: s', 'This matters', 'when a host fails.', `When ${step}`), '');
});
