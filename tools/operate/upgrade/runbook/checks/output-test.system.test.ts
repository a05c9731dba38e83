// Runs the command of each check in a shell, on the recorded output of Apache's mqadmin.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import type { Condition } from '../../../../lab/upgrade/conditions/condition.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';
import { runbookForFiles } from '../../testing/cases.fixture.ts';
import { nightSite } from '../../testing/night-site.fixture.ts';
import { passesIn } from '../testing/check-shell.fixture.ts';
import { planForFiles } from '../../testing/planned.fixture.ts';
import type { CheckSubject } from './check-subject.ts';
import { subjectFinderFor, type OperatorCheck, checksForConditions, toOperatorCheck } from './checks.ts';
import { stillAlignedRow } from './alignment-checks.ts';
import { testCommandLine } from './output-test.ts';

const golden = JSON.parse(
  readFileSync(path.join(projectRoot, 'golden/tools/mqadmin-pair-5.3.3.json'), 'utf8'),
) as Record<'brokerStatus' | 'clusterList' | 'getControllerMetaData' | 'getSyncStateSet' | 'topicRoute', string>;
const {
  brokerStatus: status,
  clusterList: list,
  getControllerMetaData: metadata,
  getSyncStateSet: record,
  topicRoute: route,
} = golden;
const behind = status.replace('2602200', '999');
const busy = list.replace('0.00(', '9.50(');
const readOnlyRoute = route.replace('"perm":6', '"perm":4');
const noMaster = record.replace(/(#MasterAddr\t).*/, '$1null');

/** The recorded pair: its master has the port 20208. */
async function pairSubject(): Promise<CheckSubject> {
  const broker = (brokerId: number, listenPort: number) =>
    propertiesText({
      brokerName: 'broker-a',
      brokerId,
      brokerRole: brokerId === 0 ? 'SYNC_MASTER' : 'SLAVE',
      brokerIP1: '127.0.0.1',
      listenPort,
      namesrvAddr: '127.0.0.1:9876;127.0.0.1:9877',
    });
  const files = await planForFiles({ 'm.conf': broker(0, 20208), 's.conf': broker(1, 20204) }, 'fixed-roles');
  return subjectFinderFor(files)(files.script.find(({ effects }) => effects.writes === 'forbids')!, 'before');
}

/** Whether the check passes if its commands print these outputs. */
async function passes(
  { name, test: outputTest }: OperatorCheck,
  outputs: readonly string[],
  home: string,
): Promise<boolean> {
  const sources = outputs.map((output) => command(null, ['printf', '%s\\n', ...output.split('\n')]));
  const line = testCommandLine(name, { ...outputTest!, sources });
  const { stdout, exitCode } = await execa('sh', ['-c', line], { env: { HOME: home }, reject: false });
  assert.match(stdout, new RegExp(`^${exitCode === 0 ? 'PASS' : 'FAIL'}: ${name}`), line);
  return exitCode === 0;
}

const cases: readonly (readonly [Condition, passing: readonly string[], ...failing: (readonly string[])[]])[] = [
  ['serves', [status.replace('V5_3_3', 'V4_9_7')], [status]],
  [
    'online',
    [list],
    [list.replace(/.*20204.*/, '')],
    [list.replace(/ 0 {2}/, ' 2  ')],
    [list.replaceAll('broker-a', 'broker-b')],
  ],
  ['acknowledged', [busy], [list]],
  [
    'writes forbidden',
    [readOnlyRoute, readOnlyRoute + route.replaceAll('broker-a', 'broker-a2')],
    [route, route],
    [readOnlyRoute, route],
    [readOnlyRoute],
    [readOnlyRoute, route + readOnlyRoute.replaceAll('broker-a', 'broker-a2')],
  ],
  ['caught up', [behind, status], [status, behind], [status]],
  ['aligned', [status, status], [behind, status], [status]],
  ['not aligned', [behind, status], [status, status], [status]],
  ['not online', [list, list].map((text) => text.replaceAll('broker-a', 'broker-b')), [list, list]],
  ['not written', [status, status], [behind, status], [status]],
  [
    'queues built',
    [status, status, status],
    [status, behind, status],
    [status, status, status.replace(/(dispatchBehindBytes\s+: )0/, '$17')],
  ],
  ['elected', [record], [noMaster], [record.replace('\t127.0.0.1:20208', '\t127.0.0.1:20204')]],
  ['master elected', [record], [noMaster]],
  [
    'in the SyncStateSet',
    [record],
    [record.replaceAll('InSyncReplica', 'NotInSyncReplica')],
    [record.replaceAll('20208', '202080')],
    [record.replaceAll('=true', '=false')],
  ],
  ['led', [metadata], [metadata.replace(/(#ControllerLeaderAddress\t).*/, '$1null')]],
  [
    'group unknown',
    [metadata],
    [metadata, record],
    [metadata, 'SubCommandException: GetSyncStateSetSubCommand command failed'],
  ],
  ['drained', ['Diff Total: 0', 'Diff Total: 0'], ['Diff Total: 0', 'Diff Total: 10']],
  ['no learner', ['brokerId=0'], ['asyncLearner=false\n asyncLearner = TRUE\r']],
  ['no DLedger data', ['.\n./commitlog'], ['.\n./dledger-n0/data']],
  ['data in DLedger form', ['.\n./dledger-n0/data/000'], ['.\n./dledger-n0/data']],
  [
    'nothing pending',
    ['/s/consumequeue\n/s/consumequeue/SCHEDULE_TOPIC_XXXX/2', `${status}\nscheduleMessageOffset_3 : 5,5`, status],
    ['/s/consumequeue\n/s/consumequeue/SCHEDULE_TOPIC_XXXX/2', status, status],
    ['/s/consumequeue', `${status}\nscheduleMessageOffset_3 : 4,5`, status],
  ],
  [
    'offsets copied',
    ['#Topic\nT G b 0 9 7 2', '#Topic\nT G b 0 9 8 1'],
    ['#Topic\nT G b 0 9 7 2', '#Topic\nT G b 0 9 6 3'],
    ['#Topic\nT G b 0 9 7 2', '#Topic'],
  ],
];

test('each check passes on the output that it expects, and fails on any other and on none', async () => {
  await using home = await temporaryFolder();
  const subject = await pairSubject();
  for (const [condition, passing, ...failing] of cases) {
    const check = checksForConditions(subject, [condition])[0]!;
    assert.equal(await passes(check, passing, home.path), true, condition);
    for (const [i, outputs] of failing.entries())
      assert.equal(await passes(check, outputs, home.path), false, `${condition} ${i}`);
    const silent = testCommandLine(condition, { ...check.test!, sources: [command(null, ['true'])] });
    assert.equal(
      (await execa('sh', ['-c', silent], { env: { HOME: home.path }, reject: false })).exitCode,
      1,
      condition,
    );
  }
});

test('the last comparison before a stop uses the offset at which the logs were aligned', async () => {
  await using home = await temporaryFolder();
  const subject = await pairSubject();
  const stillAligned = toOperatorCheck('still aligned', stillAlignedRow('broker-a', subject), subject);
  assert.equal(await passes(stillAligned, [status], home.path), false);
  await passes(checksForConditions(subject, ['aligned'])[0]!, [behind, behind], home.path);
  assert.equal(await passes(stillAligned, [behind], home.path), true);
  assert.equal(await passes(stillAligned, [status], home.path), false);
});

test('stopped replicas are aligned only if both comparisons before their stop have passed', async () => {
  await using home = await temporaryFolder();
  const { files } = await runbookForFiles(nightSite(), { plan: 'cluster-to-controller-mode' });
  const step = files.script.find(({ before, effects }) => before.includes('aligned') && effects.process !== 'stops')!;
  const stopped = checksForConditions(subjectFinderFor(files)(step, 'before'), ['aligned'])[0]!;
  const subject = await pairSubject();
  const aligned = checksForConditions(subject, ['aligned'])[0]!;
  const stillAligned = toOperatorCheck('still aligned', stillAlignedRow('broker-a', subject), subject);
  const history = [
    [aligned, [status, status], false],
    [stillAligned, [status], true],
    [stillAligned, [behind], false],
    [stillAligned, [status], true],
    [aligned, [status, behind], false],
    [stillAligned, [status], false],
  ] as const;
  assert.equal(await passesIn(home.path, stopped), false);
  for (const [i, [check, outputs, isAligned]] of history.entries()) {
    await passes(check, outputs, home.path);
    assert.equal(await passesIn(home.path, stopped), isAligned, `after check ${i}`);
  }
});

test('a stopped replica is behind only if the log of a running one grows', async () => {
  await using home = await temporaryFolder();
  const { files, step } = await pairSubject();
  const stop = files.script.find(({ number, effects }) => number > step.number && effects.process === 'stops')!;
  const check = checksForConditions(subjectFinderFor(files)(stop, 'after'), ['not aligned'])[0]!;
  assert.deepEqual(
    check.test!.sources.map(({ argv }) => argv.at(-1)),
    ['127.0.0.1:20208', '10', '127.0.0.1:20208'],
  );
  assert.equal(await passes(check, [behind, status], home.path), true);
  assert.equal(await passes(check, [status, status], home.path), false);
});

test('a controller leads only if it is reported as the leader', async () => {
  await using home = await temporaryFolder();
  const { files } = await runbookForFiles(nightSite(), { plan: 'cluster-to-controller-mode' });
  const start = files.script.find(({ members }) => members[0]!.role === 'controller')!;
  const check = checksForConditions(subjectFinderFor(files)(start, 'after'), ['led by it'])[0]!;
  const ledBy = (address: string) => metadata.replace(/(#ControllerLeaderAddress\t).*/, `$1${address}`);
  assert.equal(await passes(check, [ledBy('ns1:9878')], home.path), true);
  assert.equal(await passes(check, [ledBy('ns9:9878')], home.path), false);
});
