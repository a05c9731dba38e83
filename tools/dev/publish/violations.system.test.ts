import assert from 'node:assert/strict';
import { test } from 'node:test';
import { currentScenarioHashes } from '../../suite/conformance/selection/current-hashes.ts';
import { lacksCurrentResult } from '../../suite/planted/violations/run-violations.ts';
import { allViolations } from '../../suite/planted/violations/violation.ts';
import { latestViolationResults } from '../../suite/report/statements/violation-results.ts';

const namesOf = (violations: readonly { readonly name: string }[]) => violations.map(({ name }) => name).sort();

test('every violation has a result for its present text and scenarios, and no result lacks its violation', async () => {
  const hashes = (await currentScenarioHashes()).reference;
  const results = latestViolationResults();
  const outdated = allViolations().filter((violation) => lacksCurrentResult(violation, results, hashes));
  assert.deepEqual(namesOf(outdated), [], 'run node tools/dev/publish/record-violations.ts');
  assert.deepEqual([...results.keys()].sort(), namesOf(allViolations()));
});
