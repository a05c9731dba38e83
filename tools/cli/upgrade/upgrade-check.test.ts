import assert from 'node:assert/strict';
import { test } from 'node:test';
import { folderWith } from '../../model/deployment/folder.fixture.ts';
import { textOf } from '../../operate/doctor/releases/plan-inputs.fixture.ts';
import { broker, controller } from '../../operate/doctor/testing/cluster.fixture.ts';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

test('doctor --version checks the upgrade from an older release that the files name, as an assumption', async () => {
  await using folder = await folderWith({
    'broker.conf': 'brokerName=a\nnamesrvAddr=10.0.0.9:9876\nstorePathRootDir=/data/store\n',
    'start.sh': 'sh /opt/rocketmq-4.9.2/bin/mqbroker -c broker.conf\n',
  });
  const severityWith = async (...options: string[]) => {
    const { stdout } = await runInProcess('doctor.ts', ['.', '--format', 'json', ...options], folder.base);
    const { findings } = JSON.parse(stdout) as { findings: { case: string; severity: string }[] };
    return findings.find((finding) => finding.case === 'queues-deleted')?.severity;
  };
  assert.equal(await severityWith('--version', '5.5.1'), 'warning');
  assert.equal(await severityWith('--version', '5.5.1', '--from', '4.9.2'), 'error');
  assert.equal(await severityWith('--version', '5.5.1', '--from', '5.5.1'), undefined);
  assert.equal(await severityWith(), undefined);
  const { stdout } = await runInProcess('releases.ts', ['.', '--from', '4.9.7'], folder.base);
  assert.doesNotMatch(stdout, /4\.9\.2|storePathCommitLog/);
});

test('a rehearsal says when its plan makes sends wait for more replicas than inSyncReplicas', async () => {
  const printedWith = async (line: string) => {
    const files = [0, 1, 2].flatMap((i) => [controller(i), broker(i, { allAckInSyncStateSet: true })]);
    await using folder = await folderWith(
      Object.fromEntries(files.map((file) => [file.path, textOf(file).replace('allAckInSyncStateSet=true', line)])),
    );
    return (await dryRun([folder.base], { from: '5.3.1', to: '5.3.3', plan: 'elected-roles' })).printed;
  };
  assert.match(await printedWith('inSyncReplicas=2'), /The runbook sets allAckInSyncStateSet=true/);
  for (const value of [true, false])
    assert.doesNotMatch(await printedWith(`inSyncReplicas=2\nallAckInSyncStateSet=${value}`), /The runbook sets/);
});

test('outside controller mode, dropped timer messages are a finding before an upgrade, or if timers are configured', async () => {
  const isReported = async (line: string, ...options: string[]) => {
    await using folder = await folderWith({ 'broker.conf': `brokerName=a\nnamesrvAddr=10.0.0.9:9876\n${line}\n` });
    const { stdout } = await runInProcess('doctor.ts', ['.', '--version', '5.5.1', ...options], folder.base);
    return stdout.includes('Set timerEnableRetryUntilSuccess=true');
  };
  assert.equal(await isReported('timerWheelEnable=true'), true);
  assert.equal(await isReported('', '--from', '5.3.1'), true);
  assert.equal(await isReported('timerEnableRetryUntilSuccess=true', '--from', '5.3.1'), false);
  assert.equal(await isReported(''), false);
});
