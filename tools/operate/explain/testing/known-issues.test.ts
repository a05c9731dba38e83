import assert from 'node:assert/strict';
import { test } from 'node:test';
import { maxSatisfying } from 'semver';
import { tabledReleases } from '../../../../reference-impl/config/keys/tabled-releases.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { isConfirmed } from '../../../model/known-issues/evidence.ts';
import { hasLastingHarm, occursWithoutCoincidence, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { lossTraces } from '../../../model/known-issues/traces.ts';
import { renderIssues } from '../../doctor/output/render-issues.ts';
import { adviceFor } from '../../doctor/releases/advice.ts';
import { clusterFor } from '../../doctor/releases/affected-cluster.fixture.ts';
import { knownIssueDiagnostics } from '../../doctor/rules/D19-versions/issues.ts';
import { signatures } from '../diagnosis/signatures.ts';
import { incidentJson } from '../output/json.ts';
import { caseText, explainFiles, logOf, verdicts, verboseText } from './text.fixture.ts';

function textsOf({ files }: Deployment): Record<string, string> {
  return Object.fromEntries(
    files.map(({ path, role, facts }) => {
      const pairs = facts.pairs.map(({ key, value }) => [key, value]);
      return [
        path,
        role === 'proxy'
          ? JSON.stringify({ rocketMQClusterName: 'production', ...Object.fromEntries(pairs) })
          : pairs.map((pair) => `${pair.join('=')}\n`).join(''),
      ];
    }),
  );
}

const unknownLine = logOf('10:00:00 WARN something else');

for (const issue of knownIssues().filter(
  (issue) => isConfirmed(issue) && hasLastingHarm(issue) && issue.hits.during === undefined,
)) {
  const version = maxSatisfying([...tabledReleases], issue.affected)!;
  const title = issue.title.slice(0, -1);
  const cluster = clusterFor(issue, issue.hits.modes[0]!, version);

  test(`the doctor names ${issue.id} for its smallest cluster`, () => {
    assert.ok(knownIssueDiagnostics(cluster).some(({ text }) => text.includes(title)));
  });

  if (occursWithoutCoincidence(issue))
    test(`${issue.id} has log lines or a check, and releases and explain name it`, async () => {
      assert.ok([...signatures(), ...lossTraces()].some((signature) => signature.issue === issue.id));
      // These commands take one release for all servers.
      if (issue.hits.beside === 'old-compressing-broker') return;
      assert.ok(renderIssues(adviceFor(cluster, version)!, 10_000).includes(title));
      const incident = await explainFiles({ ...textsOf(cluster), 'broker.log': unknownLine }, version);
      assert.ok(verboseText(incident).replaceAll(/\s+/g, ' ').includes(title));
      assert.ok(incidentJson(incident).possibleIssues.some(({ id }) => id === issue.id));
    });
}

test('a file that nothing reads and that stays is not blamed on a slow read', async () => {
  const before = await caseText('files-that-are-never-deleted', '5.3.3');
  const after = await caseText('files-that-are-never-deleted', '5.5.1');
  assert.match(before, /^Likely cause: On Java 9 and later.* Java 8.*--add-opens.*jdk\.internal\.ref/);
  assert.match(after, /^Likely cause: .*cannot unmap.*sun\.nio\.ch/);
  assert.doesNotMatch(before + after, /slow read|No action/);
});

const notDeleted = (readers: number) =>
  `10:00:00 WARN destroy mapped file[REF:${readers}] /s/dledger-n1/data/0 Failed. cleanupOver: false`;
const unreadTimer = '10:00:00 WARN Fail to read msg from commitlog offsetPy:1 sizePy:2';

for (const [expected, ...lines] of [
  ['file-not-deleted', notDeleted(1)],
  ['dledger-file-not-unmapped', notDeleted(0), '10:00:00 WARN the mappedFile re delete failed, /s/dledger-n1/data/0'],
  [
    'empty-log-file',
    '10:00:00 WARN /s/commitlog/00000000000000000000\t0 length not matched message store config value',
  ],
  ['dispatcher-ended', '10:00:00 INFO x', 'Exception in thread "ReputMessageService" java.lang.StackOverflowError'],
  ['dledger-timer-skipped', unreadTimer],
])
  test(`${expected} is the only cause of its lines`, async () => {
    assert.deepEqual(verdicts(await explainFiles({ 'store.log': logOf(...lines) }, '5.1.0')), [`${expected}: likely`]);
  });

test('a known issue precedes a later generic cause of the same impact', async () => {
  const log = logOf(unreadTimer, '10:05:00 ERROR persist file /s/config/topics.json exception');
  assert.deepEqual(verdicts(await explainFiles({ 'store.log': log }, '5.1.0')), [
    'dledger-timer-skipped: likely',
    'table-not-saved: likely',
  ]);
});

test('skipped timer messages are blamed on DLedger only in that mode, and before the fix', async () => {
  assert.match(
    await caseText('timer-under-dledger', '5.1.0'),
    /^Likely cause: A DLedger broker .*timer.* fixed in 5\.1\.1/,
  );
  assert.match(await caseText('timer-under-dledger', '5.1.1'), /Result: No line matches/);
  const { causes } = await explainFiles({ 'store.log': logOf(unreadTimer), 'broker.conf': 'brokerName=a\n' }, '5.1.0');
  assert.equal(causes[0]!.certainty, 'possible');
  assert.match(causes[0]!.remedy, /enableDLegerCommitLog=false, so this bug does not apply/);
});

test('a line that two issues log names each one that the release has', async () => {
  const log = logOf(
    '10:00:00 ERROR Error when ha client process read request',
    'java.lang.NegativeArraySizeException: -3606',
  );
  const both = ['slave-stays-with-former-master', 'reelected-master-sends-past-its-epoch'];
  for (const [version, ids, certainty, only] of [
    ['5.3.3', both.slice(0, 1), 'likely', both[0]],
    ['5.3.4', both, 'possible', null],
    [undefined, both, 'possible', null],
  ] as const) {
    const incident = await explainFiles({ 'store.log': log }, version);
    const json = incidentJson(incident);
    assert.deepEqual(
      json.knownIssues.map(({ id }) => id),
      ids,
    );
    assert.equal(json.causes[0]!.knownIssue, only);
    assert.deepEqual(verdicts(incident), [`slave-on-former-master: ${certainty}`]);
    assert.deepEqual(verboseText(incident).match(/(?<=^ {2}bug +)[a-z-]+/gm), ids);
  }
});
