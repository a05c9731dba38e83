import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { propertiesText } from '../base/text/properties-text.ts';
import { temporaryFolder } from '../lab/machine/folders.ts';
import type { Settings } from '../base/input/settings-file.ts';
import { rehearse, stateOf } from './rehearse.fixture.ts';

/** Plans that add servers, or a second place for them, on a cluster of one group. */
const namesrvAddr = 'ns-1:9876;ns-2:9876';
const controllersAt = (hosts: readonly string[]) => hosts.map((host) => `${host}:9878`).join(';');
const peersAt = (hosts: readonly string[]) => hosts.map((host, i) => `id${i}-${host}:9878`).join(';');

/** No absolute path: its data is where its release puts it. */
function controllerOn(hosts: readonly string[], host: string): Settings {
  return {
    controllerDLegerGroup: 'ctl',
    controllerDLegerPeers: peersAt(hosts),
    controllerDLegerSelfId: `id${hosts.indexOf(host)}`,
  };
}

function brokerOf(group: string, i: number, keys: Settings): Settings {
  const host = `${group}-${i}`;
  const known = { brokerClusterName: 'production', brokerName: group, brokerIP1: host, namesrvAddr };
  return { ...known, listenPort: 10911, storePathRootDir: '/data/store', ...keys };
}

const electedBy = (hosts: readonly string[]): Settings => ({
  enableControllerMode: true,
  allAckInSyncStateSet: true,
  controllerAddr: controllersAt(hosts),
});
const pairOf = (group: string, hosts: readonly string[]) =>
  Object.fromEntries([0, 1].map((i) => [`${group}-${i}.conf`, brokerOf(group, i, electedBy(hosts))]));
const namesrvs = (keys: (i: number) => Settings = () => ({})) =>
  Object.fromEntries([1, 2].map((i) => [`namesrv-${i}.conf`, { listenPort: 9876, ...keys(i - 1) }]));
const dledgerPeers = [0, 1, 2].map((i) => `n${i}-broker-a-${i}:40911`).join(';');
const dledger = (i: number): Settings => ({
  enableDLegerCommitLog: true,
  dLegerGroup: 'broker-a',
  dLegerPeers: dledgerPeers,
  dLegerSelfId: `n${i}`,
});

interface Rehearsed {
  readonly plan: string;
  readonly files: Readonly<Record<string, Settings>>;
  readonly from?: string;
  readonly says: readonly RegExp[];
  /** The plan has a point of no return, so it is not rolled back. */
  readonly isIrreversible?: true;
}

/** Runs the plan on real processes: every step holds, nothing is lost, and the originals stay as they were. */
async function rehearsed(t: TestContext, options: Rehearsed): Promise<void> {
  const { plan, files, from = 'reference:new', says, isIrreversible } = options;
  await using folder = await temporaryFolder();
  for (const [file, config] of Object.entries(files)) {
    const place = path.join(folder.path, file);
    mkdirSync(path.dirname(place), { recursive: true });
    writeFileSync(place, propertiesText(config));
  }
  const before = stateOf(folder.path);
  const more = ['--from', from, '--profile', 'compressed'];
  const { run, results } = rehearse(t, folder.path, { plan, stores: {} }, { more, wayBack: true });
  const { exitCode, all } = await run;
  assert.equal(exitCode, 0, all);
  assert.match(all, /^All \d+ steps succeeded\.$/m);
  if (isIrreversible) assert.doesNotMatch(all, /^Rollback/m);
  else assert.match(all, /^Rollback: all \d+ steps were undone in .* no acknowledged message was lost\.$/m);
  const runbook = readFileSync(path.join(results, 'runbook.md'), 'utf8');
  for (const text of says) assert.match(runbook, text);
  assert.doesNotMatch(runbook, /127\.0\.0\.1/);
  assert.deepEqual(stateOf(folder.path), before);
}

test('two controllers join the one that runs', (t) => {
  const hosts = ['ctl-1', 'ctl-2', 'ctl-3'];
  return rehearsed(t, {
    plan: 'controllers-one-to-three',
    files: {
      ...namesrvs(),
      ...pairOf('broker-a', ['ctl-1']),
      'ctl-1.conf': controllerOn(['ctl-1'], 'ctl-1'),
      'added/ctl-2.conf': controllerOn(hosts, 'ctl-2'),
      'added/ctl-3.conf': controllerOn(hosts, 'ctl-3'),
    },
    says: [/Edit ctl-1\.conf[^#]*\+controllerDLegerPeers=id0-ctl-1:9878;id1-ctl-2:9878;id2-ctl-3:9878/],
  });
});

test('a group under controllers takes the place of a DLedger group', (t) =>
  rehearsed(t, {
    plan: 'dledger-beside',
    from: 'reference:old',
    isIrreversible: true,
    files: {
      ...namesrvs(),
      ...Object.fromEntries([0, 1, 2].map((i) => [`broker-a-${i}.conf`, brokerOf('broker-a', i, dledger(i))])),
      'ctl-1.conf': controllerOn(['ctl-1'], 'ctl-1'),
      'added/new-0.conf': brokerOf('broker-n', 0, electedBy(['ctl-1'])),
      'added/new-1.conf': brokerOf('broker-n', 1, electedBy(['ctl-1'])),
    },
    says: [
      /On broker-n-0\*\*\s+Start new-0 under its new broker name/,
      /No rollback from here on:\*\* The new group accepts messages/,
    ],
  }));

test('controllers leave their NameServers', (t) => {
  const hosts = ['ns-1', 'ns-2'];
  const within = (i: number) => ({ enableControllerInNamesrv: true, ...controllerOn(hosts, hosts[i]!) });
  return rehearsed(t, {
    plan: 'controllers-out-of-nameservers',
    files: { ...namesrvs(within), ...pairOf('broker-a', hosts) },
    says: [
      /On ns-1\*\*\s+Put the NameServer's controller settings.* in namesrv-1-controller\.conf\. Then start the controller/,
    ],
  });
});

test('controllers move into NameServers', (t) => {
  const hosts = ['ns-1', 'ns-2'];
  const apart = Object.fromEntries(hosts.map((host) => [`controller-${host}.conf`, controllerOn(hosts, host)]));
  return rehearsed(t, {
    plan: 'controllers-into-nameservers',
    files: { ...namesrvs(), ...apart, ...pairOf('broker-a', hosts) },
    says: [/On ns-2\*\*\s+Edit namesrv-2\.conf[^#]*\+enableControllerInNamesrv=true/],
  });
});
