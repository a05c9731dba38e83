import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { propertiesText } from '../../base/text/properties-text.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { type StepsFile, stepsFileName } from '../../operate/upgrade/runbook/steps-file.ts';
import { type RehearsalJson, rehearse, fileFingerprints } from './rehearse.fixture.ts';

/** These tests rehearse the plans that add or relocate servers, on a cluster with one broker group. */
const namesrvAddr = 'ns-1:9876;ns-2:9876';
const controllersAt = (hosts: readonly string[]) => hosts.map((host) => `${host}:9878`).join(';');
const peersAt = (hosts: readonly string[]) => hosts.map((host, i) => `id${i}-${host}:9878`).join(';');

/** Omits `controllerStorePath`, so the release's default location applies. */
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
  /** The runbook must have an instruction for `host` that contains all of `values`. */
  readonly instruction: { readonly host: string; readonly values: readonly string[] };
  /** The plan has a point of no return, so it is not rolled back. */
  readonly isIrreversible?: true;
}

async function rehearsed(t: TestContext, options: Rehearsed): Promise<void> {
  const { plan, files, from = 'reference:new', instruction, isIrreversible = false } = options;
  await using folder = await temporaryFolder();
  for (const [file, config] of Object.entries(files)) {
    const place = path.join(folder.path, file);
    mkdirSync(path.dirname(place), { recursive: true });
    writeFileSync(place, propertiesText(config));
  }
  const before = fileFingerprints(folder.path);
  // `round-trip.long.test.ts` has a failover after every built-in plan.
  const more = ['--from', from, '--profile', 'compressed', '--no-failover', '--json'];
  const { run, results } = rehearse(t, folder.path, { plan, stores: {} }, { more, wayBack: true });
  const { exitCode, all, stdout } = await run;
  assert.equal(exitCode, 2, all);
  const { steps, wayBack } = JSON.parse(stdout) as RehearsalJson;
  assert.deepEqual(new Set(steps.map(({ outcome }) => outcome)), new Set(['held']));
  assert.equal(wayBack?.failure, isIrreversible ? undefined : null);
  const read = (file: string) => readFileSync(path.join(results, file), 'utf8');
  const runbook = (JSON.parse(read(stepsFileName)) as StepsFile).steps;
  assert.equal(
    runbook.some(({ noReturn }) => noReturn !== null),
    isIrreversible,
  );
  const onHost = runbook.flatMap(({ hand }) => hand).filter(({ host }) => host === instruction.host);
  const texts = onHost.map(({ parts }) => JSON.stringify(parts));
  assert.ok(
    texts.some((text) => instruction.values.every((value) => text.includes(value))),
    texts.join('\n'),
  );
  assert.doesNotMatch(read('runbook.md') + read('window.md'), /127\.0\.0\.1/);
  assert.deepEqual(fileFingerprints(folder.path), before);
}

test('a rehearsal grows a controller group from one member to three', (t) => {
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
    instruction: { host: 'ctl-1', values: ['ctl-1.conf', `"to":"${peersAt(hosts)}"`] },
  });
});

test('a rehearsal replaces a DLedger group with a group in controller mode', (t) =>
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
    instruction: { host: 'broker-n-0', values: ['new-0'] },
  }));

test('a rehearsal moves embedded controllers out of their NameServers', (t) => {
  const hosts = ['ns-1', 'ns-2'];
  const within = (i: number) => ({ enableControllerInNamesrv: true, ...controllerOn(hosts, hosts[i]!) });
  return rehearsed(t, {
    plan: 'controllers-out-of-nameservers',
    files: { ...namesrvs(within), ...pairOf('broker-a', hosts) },
    instruction: { host: 'ns-1', values: ['namesrv-1-controller.conf'] },
  });
});

test('a rehearsal moves standalone controllers into NameServers', (t) => {
  const hosts = ['ns-1', 'ns-2'];
  const apart = Object.fromEntries(
    hosts.map((host) => [
      `controller-${host}.conf`,
      { ...controllerOn(hosts, host), controllerStorePath: '/data/controller' },
    ]),
  );
  return rehearsed(t, {
    plan: 'controllers-into-nameservers',
    files: { ...namesrvs(), ...apart, ...pairOf('broker-a', hosts) },
    instruction: {
      host: 'ns-2',
      values: ['namesrv-2.conf', '"key":"enableControllerInNamesrv","from":null,"to":"true"'],
    },
  });
});
