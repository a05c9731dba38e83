import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { type DryRun, dryRun } from '../testing/dry-run.fixture.ts';
import { newNamesrv, presentCluster, replacingNamesrv, resultOf, rulesOf } from '../testing/windows.fixture.ts';

const options = { from: '4.9.7', to: '4.9.7', ...newNamesrv };
const listIn = ({ written }: DryRun) =>
  /^namesrvAddr=(.*)$/m.exec(String(written.get('new-conf/mq4/broker.conf')))?.[1];

test('an added NameServer starts, and every broker then lists it', async () => {
  const run = await dryRun([presentCluster], options);
  assert.deepEqual([resultOf(run).conclusion, rulesOf(run)], ['after changes', []]);
  assert.equal(listIn(run), '10.20.1.11:9876;10.20.1.13:9876;10.20.1.15:9876');
});

test('a replaced NameServer keeps its brokers, and is retired once its successor lists them', async () => {
  const run = await dryRun([presentCluster], { ...options, plan: replacingNamesrv });
  assert.deepEqual([resultOf(run).conclusion, rulesOf(run)], ['after changes', []]);
  assert.equal(listIn(run), '10.20.1.11:9876;10.20.1.13:9876;10.20.1.15:9876');
  const [earlier, retirement] = String(run.written.get('window.md')).split(/^#### .* Retire /m);
  assert.deepEqual(new Set(earlier!.match(/(?<=topicRoute -n )\S+/g)), new Set(['10.20.1.11:9876', '10.20.1.13:9876']));
  assert.match(retirement!, /clusterList -n 10\.20\.1\.15:9876 .*"online"/);
});

test('a plan must make every broker register with a NameServer that stays', async () => {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  const rulesBrokenBy = async (...steps: string[]) => {
    writeFileSync(plan, `steps: [${steps.map((step) => `{ ${step} }`).join()}]`);
    return rulesOf(await dryRun([presentCluster], { ...options, plan }));
  };
  const repoint = (each: string, list = '{namesrvs}') =>
    `for: each ${each}, steps: [stop, set: { namesrvAddr: '${list}' }, start]`;
  const start = 'start: mq5-namesrv';
  assert.deepEqual(await rulesBrokenBy(start), ['left-unregistered']);
  assert.deepEqual(await rulesBrokenBy(start, repoint('master')), ['left-unregistered']);
  assert.deepEqual(await rulesBrokenBy(start, 'retire: NameServers'), ['no-nameserver']);
  const [slaves, masters] = ['slave', 'master'].map((each) => repoint(each, '10.20.1.13:9876;10.20.1.15:9876'));
  assert.deepEqual(await rulesBrokenBy(start, slaves!, masters!, 'retire: mq1-namesrv'), ['no-nameserver']);
  assert.deepEqual(await rulesBrokenBy(start, 'retire: mq1-namesrv', slaves!, masters!), []);
  assert.deepEqual(await rulesBrokenBy(start, repoint('slave'), repoint('master'), 'retire: NameServers'), []);
});

test('an added NameServer needs a host, and a plan that starts it', async () => {
  await assert.rejects(
    dryRun([presentCluster], { ...options, host: [] }),
    /does not show the host of the new NameServer/,
  );
  await assert.rejects(dryRun([presentCluster], { ...options, to: '5.5.1' }), /in a window of its own/);
  await assert.rejects(
    dryRun([presentCluster], { ...options, to: '5.5.1', plan: 'fixed-roles' }),
    /it adds no namesrv/,
  );
});
