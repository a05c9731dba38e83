// Judges the runs in `golden/verdicts` again, from their evidence to the exit code.
import { statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { verdictOfSteps } from '../../report/decide.ts';
import { lossOf } from '../../report/loss.ts';
import { withMessageVerdict } from '../../report/message-verdict.ts';
import { scenarioSchema } from '../../report/schema.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { runRemarks } from '../../report/verdict.ts';
import { conformanceExitCode } from './exit-code.fixture.ts';
import { readRecording, recordingFiles, replay, restore } from '../fixture/recording.ts';
import { readHistory } from '../../../lab/run/history-file.ts';

const folder = await temporaryFolder();
after(() => folder[Symbol.asyncDispose]());
/** By default, with a list of the result's known issues, and with that list and `--fail-on loss`. */
function exitCodes(result: ScenarioResult) {
  const knownFailing = { file: 'list', lines: Object.fromEntries((result.knownIssues ?? []).map((id) => [id, 1])) };
  const options = [{}, { knownFailing }, { knownFailing, failOn: ['loss'] as const }];
  return options.map((option) => conformanceExitCode({ scenarios: [result], ...option }));
}

function replayed(name: string) {
  const recording = readRecording(name);
  const runFolder = path.join(folder.path, name);
  const place = restore(recording, runFolder);
  return { recording, runFolder, place, result: replay(recording, runFolder) };
}

/** The messages that each run lost. With 0, the scenario shows the cause before it has cost a message. */
const lostIn: Readonly<Record<string, number>> = {
  'acting-master-drops-timers': 8,
  'checkpoint-ahead-of-queues': 1173,
  'dledger-crash-hides-messages': 124,
  'dledger-leader-reuses-queue-offsets': 1,
  'dledger-queues-keep-truncated-entries': 0,
  'dledger-store-opens-empty': 0,
  'empty-queue-file-hides-message': 1,
  'half-written-message-survives-crash': 0,
  'idle-failover-mixes-epochs': 0,
  'learner-becomes-master': 0,
  'lone-master-acknowledges': 2293,
  'oversized-message-acknowledged': 1,
  'pop-offset-overtakes-log': 1,
  'pop-redelivery-dropped': 1,
  'promoted-slave-reuses-queue-offsets': 0,
  'recopied-log-not-queued': 640,
  'replaced-master-skips-its-slaves': 2,
  'restart-skips-first-unconfirmed-message': 1,
  'resumed-epoch-loses-its-start': 0,
  'sent-back-message-not-replicated': 1,
  'shorter-log-leads': 136,
  'slave-acknowledges-unflushed-data': 87,
  'slave-follows-foreign-master': 583,
  'slave-reports-log-it-lacks': 1198,
  'slave-stays-with-former-master': 0,
  'timer-messages-dropped-after-three-tries': 27,
  'timer-progress-overtakes-log': 4,
  'timer-stuck-after-truncation': 1,
  'truncated-messages-come-back': 1160,
  'truncated-queue-entries-come-back': 655,
  'waiting-sends-acknowledged-after-truncation': 16,
};

for (const [name, lost] of Object.entries(lostIn))
  test(`the recording ${name} is credited to its issue, and has ${lost} lost messages`, () => {
    const { result, recording, place } = replayed(name);
    assert.deepEqual([result.verdict, result.knownIssue, result.messages?.lost ?? 0], ['deviates', name, lost]);
    assert.deepEqual(exitCodes(result), [1, 0, lost > 0 ? 1 : 0]);
    assert.equal(scenarioSchema.safeParse(JSON.parse(JSON.stringify(result))).error, undefined);
    if (lost === 0) return;
    // The evidence alone shows the loss, even if no step had reported it.
    const steps = recording.result.steps.map((step) => Object.assign({}, step, { status: 'PASSED' as const }));
    const unreported = withMessageVerdict({ ...recording.result, steps, verdict: 'pass' }, readHistory(place));
    assert.deepEqual([exitCodes(unreported), lossOf(unreported).answer], [[1, 1, 1], 'yes']);
  });

for (const [name, issue, lost] of [
  ['variant-empty-epoch-loss', 'idle-failover-mixes-epochs', 1340],
  ['variant-slave-stopped-mid-message', 'half-written-message-survives-crash', 1],
] as const)
  test(`${name} loses messages, and ${issue} explains that only after its trigger`, () => {
    const { result, recording, runFolder, place } = replayed(name);
    assert.deepEqual([result.verdict, result.knownIssues, result.messages!.lost], ['deviates', [issue], lost]);
    assert.deepEqual(exitCodes(result), [1, 0, 1]);
    const log = path.join(place, 'broker-a-0.log');
    const trigger = /.*(is not bigger than lastEntry|syncStateSet has been changed into).*/g;
    writeFileSync(log, recording.files['broker-a-0.log']!.replaceAll(trigger, ''));
    assert.equal(replay(recording, runFolder).verdict, 'fail');
  });

test('vanished topics are credited to their issue, and the loss of their messages stays unknown', () => {
  const name = 'topics-with-attributes-vanish-from-slaves';
  const { result } = replayed(name);
  assert.deepEqual([result.verdict, result.knownIssue, lossOf(result).answer], ['deviates', name, 'unknown']);
});

test('a gap in a queue after a power loss is credited only to the recovery that logged it', () => {
  const { result, recording, runFolder, place } = replayed('table-power-loss');
  assert.deepEqual([result.verdict, result.knownIssues], ['deviates', ['checkpoint-ahead-of-queues']]);
  const log = recording.files['broker-a-0.log']!;
  const fromFirstFile = log.replace(/(?<=recover from this mapped file \S+\/)\d{20}/, '0'.repeat(20));
  for (const other of [fromFirstFile, log + fromFirstFile, log + log]) {
    writeFileSync(path.join(place, 'broker-a-0.log'), other);
    assert.equal(replay(recording, runFolder).verdict, 'fail');
  }
});

test('the timer messages that count as lost are those that the broker logged as dropped', () => {
  const { result, recording } = replayed('timer-messages-dropped-after-three-tries');
  assert.equal(result.messages!.lost, recording.files['broker-a-0.log']!.match(/failed after 3 retries/g)!.length);
});

test('healthy runs pass, and an allowed loss names its event and the replica that had the messages', () => {
  const results = ['healthy-every-kind', 'healthy-failovers', 'healthy-surviving-copy'].map(
    (name) => replayed(name).result,
  );
  for (const result of [results[0]!, results[2]!])
    assert.deepEqual([result.verdict, ...exitCodes(result)], ['pass', 0, 0, 0], result.id);
  assert.match(
    runRemarks({ scenarios: [results[0]!] }),
    /^Messages: 2,372 acknowledged, 2,187 found, 0 lost, 185 deleted on purpose\./,
  );
  assert.match(
    runRemarks({ scenarios: [results[2]!] }),
    /because broker-a-0 was replaced as master, although broker-a-2 survived with a copy/,
  );
});

test('a scenario has not passed if a known issue made a check of its audit fail', () => {
  const { result } = replayed('healthy-failovers');
  assert.deepEqual(
    [result.verdict, verdictOfSteps(result), result.knownIssues, exitCodes(result)],
    ['deviates', 'pass', ['replies-lost-after-reconnect'], [1, 0, 0]],
  );
});

test('every analysed cause of loss has a recording, and all of them fit into 5 MB', () => {
  const causes = knownIssues().filter(({ analysis, harm }) => analysis !== undefined && harm === 'lost');
  assert.deepEqual(
    causes.map(({ id }) => id).filter((id) => !(id in lostIn)),
    [],
  );
  assert.ok([...recordingFiles().values()].reduce((sum, file) => sum + statSync(file).size, 0) < 5_000_000);
});
