import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { gte, lt } from 'semver';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { SetupError } from '../../../base/errors.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { choosePlan } from '../plan/choose-plan.ts';
import { sampleControllers as controllers, sampleServers } from './samples.fixture.ts';
import type { DeployedServer } from '../site/server.ts';

/** Releases on both sides of every version boundary in the plans. */
const releases = ['4.5.0', '4.9.8', '5.0.0', '5.1.0', '5.1.1', '5.1.4', '5.2.0', '5.3.0', '5.3.2', '5.3.3', '5.5.1'];
const secured = '../../golden/acl/samples';
const namesrvs = ['production-4.9/namesrv-1.conf', 'production-4.9/namesrv-2.conf'];
const embedded = ['namesrv.conf', 'broker-0.conf', 'broker-1.conf'];

/** Returns the name of the plan chosen for these servers, or the error message if there is none. */
function answer(servers: readonly DeployedServer[], from: string, to: string): string {
  const [old, next] = [from, to].map((release) => parseOneTarget(`apache:${release}`));
  try {
    return choosePlan({}, { servers, from: old!, to: next! }).plan.name;
  } catch (thrown) {
    assert.ok(thrown instanceof SetupError, String(thrown));
    return thrown.message;
  }
}

const way =
  /^(The plan \S+ can upgrade to \S+: |One plan fits if you leave out the controllers' files: |First move the controllers' settings|Before the upgrade, switch the brokers to authentication|An older release is not guaranteed .* roll back)/m;

/**
 * Checks plan selection for every pair of releases from `since` on.
 * @param expected returns the expected plan, or null if an alternative should be suggested instead
 */
function walk(
  servers: readonly DeployedServer[],
  since: string,
  expected: (from: string, to: string) => string | null,
): void {
  const able = releases.filter((release) => gte(release, since));
  for (const from of able)
    for (const to of releases.filter((release) => release !== from)) {
      const given = answer(servers, from, to);
      const pair = `${from} → ${to}: ${given}`;
      const wanted = lt(from, to) ? expected(from, to) : null;
      if (wanted === null) {
        assert.match(given, /It does not fit:\n +it |With more files, these goals are possible:/, pair);
        assert.match(given, way, pair);
      } else assert.equal(given, wanted, pair);
    }
}

test('master/slave groups and single masters have a plan for every upgrade', () => {
  for (const files of [['production-4.9'], [...namesrvs, 'production-4.9/broker-a-0.conf']])
    walk(sampleServers(files), '4.5.0', () => 'fixed-roles');
});

test('with controller files, fixed-role groups get the controller-mode plan or a suggested alternative', () => {
  const expected = (_from: string, to: string) => (gte(to, '5.1.1') ? 'cluster-to-controller-mode' : null);
  walk(sampleServers(['production-4.9', ...controllers]), '4.5.0', expected);
});

test('clusters in controller mode have a plan from 5.1.1 on, with standalone or embedded controllers', () => {
  const expected = (from: string) => (gte(from, '5.1.1') ? 'elected-roles' : null);
  const apart = (from: string, to: string) =>
    expected(from) ?? (gte(to, '5.1.1') ? 'controller-mode-from-5.1.0-aligned' : null);
  walk(sampleServers(['production']), '5.0.0', apart);
  walk(sampleServers(embedded), '5.0.0', expected);
  walk(sampleServers(embedded.slice(0, 2)), '5.0.0', expected);
});

function dledgerFiles(folder: string, more: string): string[] {
  return [1, 2, 3].map((n) => {
    const file = path.join(folder, `broker-n${n}.conf`);
    const identity = `brokerIP1=10.0.0.${n}\nbrokerIP2=10.0.0.${n}\ndLegerSelfId=n${n}\n`;
    const peers = 'n1-10.0.0.1:40911;n2-10.0.0.2:40911;n3-10.0.0.3:40911';
    writeFileSync(
      file,
      `brokerClusterName=c\nbrokerName=a\nnamesrvAddr=10.0.0.9:9876\n${identity}enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerPeers=${peers}\n${more}`,
    );
    return file;
  });
}

test('DLedger groups stay in DLedger mode, and those with aclEnable are not upgraded past 5.3.2', async () => {
  await using folder = await temporaryFolder();
  walk(sampleServers(dledgerFiles(folder.path, '')), '4.5.0', () => 'dledger-one-by-one');
  const servers = sampleServers(dledgerFiles(folder.path, 'aclEnable=true\n'));
  walk(servers, '4.5.0', (_, to) => (gte(to, '5.3.3') ? null : 'dledger-one-by-one'));
  assert.match(answer(servers, '4.9.8', '5.5.1'), /dledger-one-by-one can upgrade to 5\.3\.2/);
});

test('a cluster with access control always gets a plan that preserves it', () => {
  const samples = [
    ['acl1-4.9.7', '4.5.0', 'fixed-roles', 'fixed-roles-to-users'],
    ['acl1-5.3.2', '5.1.1', 'elected-roles', 'elected-roles-to-users'],
    ['acl2-5.3.3', '5.3.0', 'elected-roles', 'elected-roles'],
    ['tls-5.3.3', '5.1.1', 'elected-roles', 'elected-roles'],
  ] as const;
  for (const [sample, since, kept, changed] of samples)
    walk(sampleServers([`${secured}/${sample}`]), since, (_, to) => (gte(to, '5.3.3') ? changed : kept));
});
