// What the runs in `golden/verdicts` report for a build that should not have their issue.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { deliveryWaitId } from '../../../base/retry-rule.ts';
import { until } from '../../../base/waiting/until.ts';
import { failureDetails } from '../../../base/errors.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { baselineOfRun, withBaselineComparison } from '../../published/compare.ts';
import { readEvidence } from '../../report/evidence.ts';
import { failedStepWith } from '../../report/fixture/failed.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { printedRun, verboseRun } from '../../report/fixture/printed.ts';
import { renderStepSummary } from '../../report/outputs/github.ts';
import { runRemarks } from '../../report/verdict.ts';
import { readRecording, replay, restore } from '../fixture/recording.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { Judge } from '../../../lab/judge/judge.ts';
import { renderHtml } from '../../report/html/page.ts';
import { busyMachineAdvice } from './busy.ts';
import { isOfLedger } from '../fixture/damage.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());

function replayedOn(target: string, name: string) {
  const recording = { ...readRecording(name), target };
  const runFolder = path.join(folder.path, name);
  const place = restore(recording, runFolder);
  const { readings: checks } = readHistory(place);
  // A recording has the timeline only inside its checks.
  const { history } = checks.findLast(isOfLedger)!.group;
  writeFileSync(path.join(place, 'timeline.ndjson'), history.map((event) => `${JSON.stringify(event)}\n`).join(''));
  return { recording, runFolder, checks, result: replay(recording, runFolder) };
}

test('a loss names the replica that acknowledged it and the fault before it', () => {
  const { result } = replayedOn('apache:5.3.4', 'lone-master-acknowledges');
  assert.match(
    result.clues!.join(' '),
    /^(broker-a-\d) acknowledged the first missing message at [\d.]+ s\. Last fault before that: \1 is disconnected/,
  );
  assert.doesNotMatch(result.clues!.join(' '), /resembles/);
});

test('a bug that returns after its upstream fix is named with its class, and still fails', () => {
  const { result } = replayedOn('apache:5.5.1', 'checkpoint-ahead-of-queues');
  assert.equal(result.verdict, 'fail');
  for (const render of [printedRun, renderStepSummary])
    assert.match(
      render(fixtureReport([result])).replaceAll(/\s+/g, ' '),
      /resembles checkpoint-ahead-of-queues, fixed in 5\.5\.0: .* See [A-Z][\w.]+\\?#/,
    );
});

test('a failed scenario is announced once, as its steps, on one screen', () => {
  const { result } = replayedOn('apache:5.3.4', 'lone-master-acknowledges');
  const text = printedRun(fixtureReport([result]));
  assert.equal(text.split(result.name).length, 2);
  assert.match(
    text,
    /^FAILED .*\n(?: {2}✓ .*\n)+ {2}✗ .*\n(?: {2}- .*\n)+ {2}✗ The final audit\n {6}[\d,]+ acknowledged messages/,
  );
  assert.match(text, /^Result: The scenario failed[^]*^Not tested: .*\nNext: .*\n {2}npm .*conformance/m);
  assert.ok(text.split('\n').length <= 25, text);
  assert.equal(
    busyMachineAdvice(fixtureReport([{ ...result, failureDetails: { ...result.failureDetails!, busy: 'busy' } }])),
    null,
  );
});

test('a large run folds failures away, but no loss', () => {
  const copies = (target: string, name: string, id: string) => {
    const { result } = replayedOn(target, name);
    return Array.from({ length: 20 }, (_, i) => ({ ...result, id: `${id}-${i}`, name: `${id}-${i}` }));
  };
  const losses = [
    ...copies('apache:5.3.4', 'lone-master-acknowledges', 'new'),
    ...copies('apache:5.5.1', 'lone-master-acknowledges', 'known'),
  ];
  const report = fixtureReport([...copies('reference', 'resumed-epoch-loses-its-start', 'stall'), ...losses]);
  const text = printedRun(report);
  for (const { id } of losses) assert.match(text, new RegExp(`${id}\\b`));
  assert.match(text, /^… and 20 more, in the report$/m);
  assert.equal(verboseRun(report).match(/^FAILED /gm)?.length, 40);
});

test('the page lists a known issue’s loss unfolded, and draws the lost messages apart from the others', () => {
  const { result, runFolder } = replayedOn('apache:5.5.1', 'lone-master-acknowledges');
  const strip = `${result.messages!.lost.toLocaleString('en')} of them lost</span><div class="tr"><svg class="lost"`;
  const page = renderHtml(fixtureReport([result]), [], runFolder);
  assert.ok(page.includes(strip));
  assert.match(page, /Messages lost through known issues<\/h2><ul><li>/);
});

test('a failure without a loss names the last fault and the roles', () => {
  const { result } = replayedOn('reference', 'resumed-epoch-loses-its-start');
  assert.match(result.clues!.join(' '), /^Last fault before the failure: .* Last seen in broker-a: master broker-a-\d/);
});

test('a wait for deliveries is a new failure unless all its messages are lost', async () => {
  const { recording, runFolder, checks, result } = replayedOn('reference', 'replaced-master-skips-its-slaves');
  const fates = new Map(checks.flatMap((check) => Array.from(new Judge().next(check).fates)));
  const sent = readEvidence(runFolder, result)!.attempts.map(({ key }) => key);
  const keysOf = (fate: string) => sent.filter((key) => fates.get(key)?.class === fate);
  const changeWith = async (undelivered?: string[]) => {
    const wait = until(
      'delivered',
      () => false,
      Boolean,
      { deadlineMs: 1, id: deliveryWaitId },
      () => ({ undelivered }),
    );
    const timeout = failedStepWith(failureDetails(await wait.catch((thrown: unknown) => thrown)));
    const steps = [...recording.result.steps, timeout];
    const now = replay({ ...recording, result: { ...recording.result, steps } }, runFolder);
    return withBaselineComparison([now], baselineOfRun(fixtureReport([result])))[0]!.published!.change;
  };
  assert.equal(await changeWith(keysOf('lost')), 'unchanged');
  assert.equal(await changeWith([...keysOf('lost'), keysOf('found')[0]!]), 'new-failure');
  assert.equal(await changeWith(), 'new-failure');
});

test('the summary names each fault that was left out, and why', () => {
  const { result } = readRecording('healthy-failovers');
  assert.match(
    runRemarks({ scenarios: [result, result] }),
    /Left out of the final audit:(\n- .*)*\n- in 2 scenarios, the disconnection of a master, because a known issue/,
  );
  assert.match(runRemarks({ scenarios: [], skipsEndings: true }), /^Left out .* because of --no-endings\.$/);
});
