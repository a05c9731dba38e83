import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
import { nightSite } from '../testing/night-site.fixture.ts';
import type { DataLossExposure } from './exposure.ts';

/** The sample site without its controllers, so that the upgrade keeps fixed roles and the flush mode. */
function fixedRolesSite(): Record<string, string> {
  return Object.fromEntries(Object.entries(nightSite()).filter(([name]) => !name.startsWith('controllers/')));
}

function exposureIn(printed: string): DataLossExposure {
  return (JSON.parse(printed.slice(printed.indexOf('\n{'))) as { exposure: DataLossExposure }).exposure;
}

test('a group whose master does not wait for the disk can lose messages, however its slave flushes', async () => {
  const files = fixedRolesSite();
  files['a0/broker.conf'] += 'flushDiskType=SYNC_FLUSH\n';
  files['b1/broker.conf'] += 'flushDiskType=SYNC_FLUSH\n';
  const { printed } = await dryRunOf(files, { to: '5.5.1', verbose: false });
  assert.deepEqual(exposureIn(printed).unflushedGroups, ['broker-b']);
  assert.match(printed, /before a power loss, because the sends to broker-b do not wait for the disk/);
});

test('the runbook names every rare loss that the result counts', async () => {
  for (const files of [fixedRolesSite(), nightSite()]) {
    const { printed, written } = await dryRunOf(files, { to: '5.5.1' });
    const rare = exposureIn(printed).knownLosses!.filter(({ isGrave }) => !isGrave);
    assert.match(printed, new RegExp(`under rare conditions: ${rare.length},`));
    const findings = String(written.get('findings.md')).replaceAll('\\', '');
    const unnamed = rare.filter(({ title }) => !findings.includes(title.slice(0, -1)));
    assert.deepEqual(unnamed, []);
  }
});

test('a DLedger group with SYNC_FLUSH is told that its mode ignores the key', async () => {
  const peers = [0, 1, 2].map((i) => `n${i}-mq${i}:40911`).join(';');
  const member = (i: number) =>
    `brokerName=orders\nbrokerIP1=mq${i}\nnamesrvAddr=ns:9876\nflushDiskType=SYNC_FLUSH\nenableDLegerCommitLog=true\ndLegerGroup=orders\ndLegerPeers=${peers}\ndLegerSelfId=n${i}\n`;
  const files = Object.fromEntries([0, 1, 2].map((i) => [`member-${i}.conf`, member(i)]));
  const { printed } = await dryRunOf(files, { from: '4.9.7', to: '5.5.1', goal: 'new-release', verbose: false });
  assert.match(printed, /DLedger mode ignores flushDiskType, and the sends to\s+orders\s+do not wait/);
  assert.doesNotMatch(printed, /\(ASYNC_FLUSH\)/);
  const controller = 'controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-ctl:9878\ncontrollerDLegerSelfId=n0\n';
  const leaving = { from: '4.9.7', to: '5.5.1', plan: 'dledger-with-its-data' };
  const moved = await dryRunOf({ ...files, 'controller.conf': controller }, leaving);
  assert.match(moved.printed, /DLedger mode ignores flushDiskType, which takes effect as SYNC_FLUSH/);
  assert.doesNotMatch(moved.printed, /is ASYNC_FLUSH now/);
});
