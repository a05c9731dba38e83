import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withDir } from 'tmp-promise';
import { onlyInFullRun } from '../../../../reference-impl/base/full-run.fixture.ts';
import { conformanceCases } from './conformance.fixture.ts';
import { otherCases } from './other.fixture.ts';
import { upgradeCases } from './upgrade.fixture.ts';

const cases = [...conformanceCases, ...upgradeCases, ...otherCases];
const exitCodes = { passed: 0, failed: 1, undecided: 2 };

/** What a CI system concludes from a JUnit file. */
function outcomeOfJunit(xml: string) {
  if (xml.includes('<failure')) return 'failed';
  return xml.includes('<error') ? 'undecided' : 'passed';
}

for (const row of cases) {
  const { command, when, outcome, says, isSlow } = row;
  test(`${command} is ${outcome} in all its outputs: ${when}`, isSlow ? onlyInFullRun : {}, async () => {
    const outputs = await withDir(({ path }) => row.run(path), { unsafeCleanup: true });
    const { exitCode, terminal, json, page, junit } = outputs;
    assert.equal(exitCode, exitCodes[outcome], terminal);
    assert.match(terminal, says);
    if (json !== undefined) assert.equal(json.outcome, outcome);
    if (page !== undefined) assert.match(page.replace(/<[^>]*>/g, ''), says);
    if (junit !== undefined) assert.equal(outcomeOfJunit(junit), outcome, junit);
  });
}
