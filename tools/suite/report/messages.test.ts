import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { CucumberMessageCollector, readScenarioResults } from './messages.ts';
import { observationMediaType, overloadedObservationName } from './types.ts';

test('a title may contain a Unicode line separator, and a partial last line is ignored', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'messages.ndjson');
  assert.deepEqual(readScenarioResults(file), []);
  // Some line readers split at U+2028, which can come with text copied from a web page.
  const name = 'first\u2028second';
  const pickle = { id: 'p', uri: 'a.feature', name, astNodeIds: ['s'], tags: [], steps: [] };
  const lines = [{ pickle }, { testCase: { id: 'c', pickleId: 'p', testSteps: [] } }].map((message) =>
    JSON.stringify(message),
  );
  writeFileSync(file, `${lines.join('\n')}\n{"testCaseStar`);
  assert.deepEqual(
    readScenarioResults(file).map((result) => result.name),
    [name],
  );
});

test('a liveness failure on an overloaded machine is inconclusive', () => {
  const verdictBeside = (what: string) => {
    const timestamp = { seconds: 1, nanos: 0 };
    const ids = { testCaseStartedId: 'r', testStepId: 't' };
    const exception = { type: 'ConditionFailure', message: 'no master was elected in time' };
    const body = JSON.stringify({ what, value: 4, text: '', atMs: 0 });
    const envelopes = [
      { pickle: { id: 'p', uri: 'a.feature', name: 'a', astNodeIds: ['s'], tags: [], steps: [] } },
      { testCase: { id: 'c', pickleId: 'p', testSteps: [{ id: 't' }] } },
      { testCaseStarted: { id: 'r', testCaseId: 'c', timestamp } },
      { attachment: { ...ids, mediaType: observationMediaType, body } },
      { testStepFinished: { ...ids, timestamp, testStepResult: { status: 'FAILED', duration: timestamp, exception } } },
      { testCaseFinished: { ...ids, timestamp } },
    ];
    const stream = new CucumberMessageCollector();
    for (const envelope of envelopes) stream.add(envelope as Parameters<CucumberMessageCollector['add']>[0]);
    return stream.resultOf('r').verdict;
  };
  assert.equal(verdictBeside('starved'), 'fail');
  assert.equal(verdictBeside(overloadedObservationName), 'inconclusive');
});
