import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { rehearse, fileFingerprints, type UsersCluster, writeCluster } from './rehearse.fixture.ts';
import { onlyInFullRun } from '../../../reference-impl/base/full-run.fixture.ts';

const files = [
  ...[1, 2].map((n) => `production-4.9/namesrv-${n}.conf`),
  ...[0, 1].map((n) => `production-4.9/broker-a-${n}.conf`),
  ...[1, 2, 3].map((n) => `production/controller-${n}.conf`),
];
const elected = [
  ...[1, 2].map((n) => `production/namesrv-${n}.conf`),
  ...[1, 2, 3].map((n) => `production/controller-${n}.conf`),
  ...[0, 1].map((n) => `production/broker-a-${n}.conf`),
];
const pair = { 'broker-a-0.conf': 'old-4.9.7', 'broker-a-1.conf': 'old-4.9.7' };

interface Guarded {
  readonly plan: string;
  readonly stores?: UsersCluster['stores'];
  readonly more?: readonly string[];
  /** Makes the master an ASYNC_MASTER, which acknowledges messages that its slave may not have. */
  readonly asyncMaster?: true;
  readonly exitCode: number;
  readonly says: readonly RegExp[];
}

/** The output of `rehearse --json`. */
interface Verdict {
  readonly plan: string;
  readonly exitCode: number;
  readonly lines: readonly string[];
  readonly steps: readonly { readonly action: string; readonly outcome: string; readonly hand: readonly string[] }[];
}

async function guarded(
  t: TestContext,
  { plan, stores = pair, more = [], asyncMaster, exitCode, says }: Guarded,
): Promise<string> {
  await using folder = await temporaryFolder();
  const cluster: UsersCluster = { plan, files, stores };
  await writeCluster(folder.path, cluster);
  if (asyncMaster) {
    const file = path.join(folder.path, 'broker-a-0.conf');
    writeFileSync(file, readFileSync(file, 'utf8').replace('SYNC_MASTER', 'ASYNC_MASTER'));
  }
  const before = fileFingerprints(folder.path);
  const { run } = rehearse(t, folder.path, cluster, { more });
  const { exitCode: code, all, stdout } = await run;
  assert.equal(code, exitCode, all);
  for (const text of says) assert.match(all, text);
  assert.deepEqual(fileFingerprints(folder.path), before);
  return stdout;
}

const slaveFirst = /A slave with a shorter log becomes master/;

test('a rehearsal stops before starting a lagging slave ahead of its master, and reports that in JSON', async (t) => {
  const stdout = await guarded(t, {
    plan: 'master-slave-slave-first',
    more: ['--json'],
    exitCode: 1,
    says: [/^The rehearsal stopped before step 9 of 10, /m, slaveFirst, /replicas end at the same offset/],
  });
  const { exitCode, lines, steps } = JSON.parse(stdout) as Verdict;
  assert.equal(exitCode, 1);
  assert.match(lines[0]!, /^The rehearsal stopped before step 9 of 10, /);
  assert.deepEqual(
    steps.map(({ outcome }) => outcome),
    [...Array<string>(8).fill('held'), 'refused'],
  );
});

test('--show-the-loss starts a lagging slave first anyway, and counts the lost messages', onlyInFullRun, async (t) => {
  await guarded(t, {
    plan: 'master-slave-slave-first',
    more: ['--show-the-loss'],
    asyncMaster: true,
    exitCode: 1,
    says: [
      /^[1-9]\d* acknowledged messages? w.* lost\./m,
      // An asynchronous group lacks the step that keeps a group synchronous.
      /^All 9 steps succeeded\.$/m,
      /Continuing, to show the loss: /,
      slaveFirst,
    ],
  });
});

test("a rehearsal stops before starting a learner as the group's first broker", onlyInFullRun, async (t) => {
  await guarded(t, {
    plan: 'master-slave-aligned',
    more: ['--set', 'asyncLearner=true'],
    exitCode: 1,
    says: [/^The rehearsal stopped before step 11 of 13, .*learner.*broker-a-0 is a learner/m],
  });
});

test('a rehearsal starts nothing if a non-DLedger broker has a DLedger store', async (t) => {
  await guarded(t, {
    plan: 'master-slave-aligned',
    stores: { ...pair, 'broker-a-0.conf': 'old-4.9.7-dledger' },
    exitCode: 3,
    says: [/broker-a-0\.conf: its store keeps messages in a DLedger log/, /^(?!.*starting the cluster)/s],
  });
});

test(
  'a cluster that fails to start is reported with the tail of its log, and without a stack trace',
  onlyInFullRun,
  async (t) => {
    await using folder = await temporaryFolder();
    const cluster: UsersCluster = { plan: 'rolling-restart', files: elected, stores: {} };
    await writeCluster(folder.path, cluster);
    appendFileSync(path.join(folder.path, 'broker-a-1.conf'), 'messageDelayLevel = 1s 5min\n');
    const options = { more: ['--from', 'reference:new'] };
    const { run, name } = rehearse(t, folder.path, cluster, options);
    const { exitCode, all } = await run;
    assert.equal(exitCode, 2, all);
    assert.match(all, /^The local copy of the cluster did not start .* Not responding: .*broker-a-1/m);
    assert.match(all, /^Last lines of .*broker-a-1\.log:\n(?: {4}.*\n)* {4}.*messageDelayLevel/m);
    assert.match(all, new RegExp(`^All logs, .*test-results/${name}/$`, 'm'));
    assert.doesNotMatch(all, /^ +at /m);
  },
);

test("--dry-run --json prints the plan's steps", async (t) => {
  const says = [/^\[1\/13\] /m, /^Runbook /m];
  const stdout = await guarded(t, { plan: 'master-slave-aligned', more: ['--dry-run', '--json'], exitCode: 2, says });
  const { plan, steps } = JSON.parse(stdout) as Verdict;
  assert.equal(plan, 'master-slave-aligned');
  assert.equal(steps.length, 13);
  assert.ok(steps.every(({ action, hand }) => action !== '' && hand.length > 0));
});

test('a dry run also checks the stores', onlyInFullRun, async (t) => {
  await guarded(t, {
    plan: 'master-slave-aligned',
    stores: { ...pair, 'broker-a-0.conf': 'old-4.9.7-dledger' },
    more: ['--dry-run'],
    exitCode: 3,
    says: [/broker-a-0\.conf: its store keeps messages in a DLedger log/],
  });
});
