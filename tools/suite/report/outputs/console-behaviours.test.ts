import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fixtureReport } from '../fixture/run.ts';
import { builtInScenarios } from '../scenarios/scenario-ids.ts';
import type { ScenarioResult, Verdict } from '../types.ts';
import { behavioursText, startTag } from './console-behaviours.ts';

function wordsWith(verdicts: Readonly<Record<string, Verdict>>, tags = startTag): string[] {
  const selected = builtInScenarios().filter((scenario) => scenario.tags.includes(startTag));
  const results = selected.map(({ id, tags: tagged }) => {
    const requirements = tagged.map((tag) => tag.slice(1));
    return { requirements, verdict: verdicts[id!] ?? 'pass' } as unknown as ScenarioResult;
  });
  const text = behavioursText({ ...fixtureReport(results), selection: { features: ['features'], tags } });
  return text.match(/^[A-Z]+( [A-Z]+)?/gm) ?? [];
}

test('each behaviour of npm start has scenarios, and shows the worst of their verdicts', () => {
  assert.deepEqual(wordsWith({}), ['PASSED', 'PASSED', 'PASSED', 'PASSED', 'PASSED']);
  const verdicts = {
    'unclean-election': 'fail',
    'sends-ignore-learner': 'deviates',
    'dledger-emptied': 'unsupported',
  } as const;
  assert.deepEqual(wordsWith(verdicts), ['PASSED', 'NOT SUPPORTED', 'FAILED', 'PASSED', 'KNOWN ISSUE']);
});

test('another selection has no such lines', () => {
  assert.deepEqual(wordsWith({}, '@guide'), []);
});
