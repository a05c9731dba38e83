import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import type { SuggestedSetting } from '../rule.ts';
import { replica } from '../../../model/cluster/snapshot.fixture.ts';
import type { ReconstructedConf } from './running-files.ts';
import { assertSaveFolderEmpty, saveReconstructedConfs } from './save-site.ts';

const fileOf = (address: string, ...lines: readonly SuggestedSetting[]): ReconstructedConf => {
  const named: SuggestedSetting[] = [['brokerName', 'orders'], ...lines];
  return {
    role: 'broker',
    server: replica(0, { address }),
    release: '5.3.3',
    lines: named,
    possibleDefaults: new Map(),
  };
};

test('each server is saved to a file named after it, readable only by its owner if it has a secret', async () => {
  await using folder = await temporaryFolder();
  const site = path.join(folder.path, 'site');
  assertSaveFolderEmpty(site, 'site');
  const secret: SuggestedSetting = ['innerClientAuthenticationCredentials', '{"accessKey":"broker","secretKey":"s"}'];
  const files = [fileOf('10.0.1.1:10911', secret), fileOf('10.0.1.2:10911'), fileOf('10.0.1.2:10921')];
  const names = ['10.0.1.1', '10.0.1.2-10911', '10.0.1.2-10921'].map((place) => `broker-orders-${place}.conf`);
  const saved = saveReconstructedConfs(files, site, 'site');
  assert.deepEqual(
    files.map((file) => saved.get(file)),
    names.map((name) => path.join('site', name)),
  );
  const modes = names.map((name) => statSync(path.join(site, name)).mode & 0o077);
  assert.equal(modes[0], 0);
  assert.notEqual(modes[1], 0);
  assert.match(
    readFileSync(path.join(site, names[0]!), 'utf8'),
    /^brokerName=orders\ninnerClient.*"secretKey":"s"\}\n# switchlab/,
  );
  assert.throws(() => assertSaveFolderEmpty(site, 'site'), /--save site: the folder already contains files/);
});

test('a saved file carries the release that its server reported, but not an assumed one', async () => {
  await using folder = await temporaryFolder();
  const on = (address: string, release: string | null) => ({
    ...fileOf(address),
    server: replica(0, { address, release }),
  });
  saveReconstructedConfs([on('10.0.1.1:10911', '5.1.4'), on('10.0.1.2:10911', null)], folder.path, '.');
  const releases = (...versions: string[]) =>
    readDeployment({ base: folder.path, paths: ['.'], versions }).deployment.files.map(({ facts }) =>
      facts.versionGiven ? facts.version : null,
    );
  assert.deepEqual(releases(), ['5.1.4', null]);
  assert.deepEqual(releases('5.5.1'), ['5.5.1', '5.5.1']);
});
