import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { keysInRelease } from '../../../../reference-impl/config/keys-at.ts';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import { file } from '../testing/cluster.fixture.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { describeCoverage } from '../output/coverage.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { assumedRelease } from './assumed-release.ts';
import { uncheckedServerItems } from './not-checked.ts';
import { controllerAt, healthySnapshot, replica } from '../../../model/cluster/snapshot.fixture.ts';
import { toConfFile, reconstructConfs } from './running-files.ts';
import { saveReconstructedConfs } from './save-site.ts';

function deploymentOf(running: Snapshot, to: string | null, kept: readonly ConfFile[] = []): Deployment {
  const files = reconstructConfs(running, kept).map((file) => toConfFile(file, file.server.address, to));
  return new Deployment(files, [], [], [], running);
}

function upgradeErrors(running: Snapshot, kept: readonly ConfFile[] = []): string[] {
  return diagnose(deploymentOf(running, '5.3.3', kept))
    .filter(({ rule, severity }) => rule.id === 'D50' && severity === 'error')
    .map(({ caseName, text }) => `${caseName}: ${text}`);
}

function withBroker(release: string, settings: Readonly<Record<string, string>>): Snapshot {
  const brokers = [replica(0, { release, settings: new Map(Object.entries(settings)) })];
  return healthySnapshot({ brokers, controllers: [], records: null });
}

const moved = { storePathRootDir: '/data/mq', storePathCommitLog: '/home/mq/store/commitlog' };

test('a path that may be the default of the running release is reported before an upgrade that moves it', () => {
  assert.match(upgradeErrors(withBroker('4.9.3', moved)).join(), /^queues-deleted: .* may be the default of 4\.9\.3/);
  assert.equal(upgradeErrors(withBroker('4.9.3', { ...moved, storePathRootDir: '/home/other/store' })).length, 1);
  const epochs = { enableControllerMode: 'true', storePathEpochFile: '/root/store/epochFileCheckpoint' };
  assert.match(upgradeErrors(withBroker('5.1.0', { ...epochs, storePathRootDir: '/data/mq' })).join(), /^epochs-left/);
});

test('a path is not reported if it cannot be a default, does not move, or is in the file of the user', () => {
  assert.deepEqual(upgradeErrors(withBroker('4.9.3', { ...moved, storePathCommitLog: '/disk2/commitlog' })), []);
  assert.deepEqual(upgradeErrors(withBroker('4.9.3', { ...moved, storePathRootDir: '/home/mq/store' })), []);
  assert.deepEqual(upgradeErrors(withBroker('4.9.7', moved)), []);
  assert.deepEqual(upgradeErrors(withBroker('4.9.3', moved), [file('broker.conf', 'broker', moved)]), []);
});

test('a saved file has a possible default only as a comment', (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'saved-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const saved = [...saveReconstructedConfs(reconstructConfs(withBroker('4.9.3', moved)), folder, folder).values()].at(
    -1,
  )!;
  assert.match(readFileSync(saved, 'utf8'), /^#storePathCommitLog=\/home\/mq\/store\/commitlog$/m);
});

/** A snapshot with brokers of 5.3.3 and a standalone controller that reports the keys of `release` but no version. */
function withController(release: string): Snapshot {
  const settings = new Map(Array.from(keysInRelease('controller', release).keys(), (key) => [key, '']));
  settings.set('controllerStorePath', '/home/mq/DledgerController');
  return healthySnapshot({ controllers: [controllerAt(0, { release: null, settings })] });
}

test('the release of a standalone controller is inferred from its keys, and reported as an assumption', () => {
  const running = withController('5.1.4');
  assert.match(uncheckedServerItems(running)[0]!.why, /^its release, which it does not report: 5\.1\.\d/);
  assert.match(
    describeCoverage([deploymentOf(running, null)]).checked.join(),
    /controller as release 5\.1\.\d \(assumed for 1 of/,
  );
  assert.match(upgradeErrors(running).join(), /^controller-left: .* may be the default/);
  const folder = diagnose(deploymentOf(running, null)).find(({ rule }) => rule.id === 'D15');
  assert.match(folder!.text, /may be a default/);
  assert.deepEqual(upgradeErrors(withController('5.3.3')), []);
});

test('the release is inferred although controllers omit whole classes of keys and add some of their own', () => {
  for (const release of ['5.1.4', '5.3.3', '5.5.0']) {
    // These are the keys that real controllers of these releases report.
    const reported = [...keysInRelease('controller', release).values()]
      .filter(({ configClass }) => configClass !== 'NettyClientConfig' && configClass !== 'JraftConfig')
      .map(({ key }) => key.replace('processReadEvent', 'isProcessReadEvent'));
    const settings = new Map([...reported, 'metricsExporterType'].map((key) => [key, '']));
    assert.equal(assumedRelease('controller', settings, ['4.9.7', release]), release);
  }
});
