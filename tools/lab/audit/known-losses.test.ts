import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readRecording, restore } from '../../suite/conformance/fixture/recording.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { withoutMessages } from '../../suite/conformance/fixture/damage.ts';
import { Judge } from '../judge/judge.ts';
import { readHistory } from '../run/history-file.ts';
import { KnownLosses } from './known-losses.ts';

/** Whether the audit continues after the loss of a recorded run, and how many losses it has set aside. */
async function afterLossOf(name: string, { losesAnother = false } = {}) {
  await using folder = await temporaryFolder();
  const place = restore(readRecording(name), folder.path);
  const { acknowledged, readings } = readHistory(place);
  const reading = withoutMessages(readings[0]!, new Set([...acknowledged].slice(0, Number(losesAnother))));
  const losses = new KnownLosses(knownIssues(), place);
  return [losses.absorb(new Judge().next(reading).violations), losses.setAside.length];
}

test('the audit continues after a known loss, unless another message is lost or the store is damaged', async () => {
  const name = 'waiting-sends-acknowledged-after-truncation';
  assert.deepEqual(await afterLossOf(name), [true, 1]);
  assert.deepEqual(await afterLossOf(name, { losesAnother: true }), [false, 0]);
  assert.deepEqual(await afterLossOf('shorter-log-leads'), [false, 0]);
});
