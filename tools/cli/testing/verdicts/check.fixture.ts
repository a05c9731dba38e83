import assert from 'node:assert/strict';
import { test, type TestOptions } from 'node:test';
import { withDir } from 'tmp-promise';
import type { VerdictCase } from './case.fixture.ts';

const exitCodes = { passed: 0, failed: 1, undecided: 2 };

/** What a CI system concludes from a JUnit file. */
function outcomeOfJunit(xml: string) {
  if (xml.includes('<failure')) return 'failed';
  return xml.includes('<error') ? 'undecided' : 'passed';
}

export function testVerdict(row: VerdictCase, options: TestOptions = {}): void {
  const { command, when, outcome, says } = row;
  void test(`${command} is ${outcome} in all its outputs: ${when}`, options, async () => {
    const outputs = await withDir(({ path }) => row.run(path), { unsafeCleanup: true });
    const { exitCode, terminal, json, page, junit } = outputs;
    assert.equal(exitCode, exitCodes[outcome], terminal);
    assert.match(terminal, says);
    if (json !== undefined) assert.equal(json.outcome, outcome);
    if (page !== undefined) assert.match(page.replace(/<[^>]*>/g, ''), says);
    if (junit !== undefined) assert.equal(outcomeOfJunit(junit), outcome, junit);
  });
}
