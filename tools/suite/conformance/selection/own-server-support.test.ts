import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failpoints } from '../../../lab/faults/failpoint.ts';
import { referenceTarget } from '../../../lab/targets/reference.ts';
import { builtInScenarios } from '../../report/scenarios/scenario-ids.ts';
import { builtInStepSentences } from '../steps/sentences.ts';

test('the reference server declares only the scenarios of absent features unsupported', () => {
  const { lacks } = referenceTarget('new').support;
  const skipped = builtInScenarios().filter(({ tags }) => tags.some((tag) => Object.hasOwn(lacks, tag)));
  assert.deepEqual(skipped.map(({ id }) => String(id)).sort(), [
    'acting-master-timers',
    'acting-master-timers-no-target',
    'fixed-slave-promoted',
  ]);
});

test('the reference server has every failpoint that a scenario uses, except that of probes, which it does not send', () => {
  const sentences = [...builtInStepSentences()];
  const missing = failpoints.filter(
    ({ reference, text }) => !reference && sentences.some((sentence) => sentence.includes(text)),
  );
  assert.deepEqual(
    missing.map(({ name }) => name),
    ['probe-controller'],
  );
});
