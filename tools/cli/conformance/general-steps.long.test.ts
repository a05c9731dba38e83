// The built-in features use each step on a few layouts. Users combine any step with any layout.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { conformanceIn, featureOf } from './own-features.fixture.ts';

const learner = { asyncLearner: true };
const synchronous = { brokerRole: 'SYNC_MASTER', totalReplicas: 2, inSyncReplicas: 2 };

/** The settings of the replicas, by host. The hosts a and b have no learner. */
const layouts = {
  pair: { roles: 'elected', replicas: { a: {}, b: {} } },
  'three replicas': { roles: 'elected', replicas: { a: {}, b: {}, c: {} } },
  'learner first': { roles: 'elected', replicas: { c: learner, a: {}, b: {} } },
  'learner second': { roles: 'elected', replicas: { a: {}, c: learner, b: {} } },
  'learner last': { roles: 'elected', replicas: { a: {}, b: {}, c: learner } },
  'DLedger, unequal members': { roles: 'dledger', replicas: { a: {}, b: { regionId: 'b' }, c: { regionId: 'c' } } },
  'fixed roles': { roles: 'fixed', replicas: { a: synchronous, b: {} } },
} as const;
type Layout = (typeof layouts)[keyof typeof layouts];

const inEveryMode = `
  Then the master is on host "a"
  And every slave is a slave
  And every replica has the topic of the producers
  When a slave is killed
  Then the master stays master
  When the slave comes back as a slave
  And every slave restarts
  Then the group is online
  And sends are acknowledged
  When the replicas are restarted one by one
  And the NameServer is paused for 300 ms
  Then the cluster recovers once all faults are cleared`;

const withFailover = `
  Given the master is on host "b"
  Then the master is on host "b"
  When the master is killed
  Then another replica accepts writes within 30 s
  When the old master comes back as a slave
  And the master is paused
  Then another replica becomes master and accepts writes
  When the old master comes back
  Then the old master is a slave
  When each replica in turn is killed as master and comes back`;

const ofMode: Readonly<Record<Layout['roles'], string>> = {
  fixed: `
    When the master is killed
    Then no other replica becomes master
    When the old master comes back as master`,
  dledger: withFailover,
  elected: `${withFailover}
    And the master changes 2 times under traffic
    Then each new master has a larger epoch, which starts at its log end
    When an operator elects a slave
    Then the group is online
    And a slave is in the SyncStateSet
    And every replica has the same epochs and the same log
    And at most one broker was master in each epoch`,
};

async function run({ roles, replicas }: Layout, scenarios: Readonly<Record<string, string>>) {
  await using folder = await temporaryFolder();
  const hosts = Object.keys(replicas);
  const configs = Object.values(replicas);
  const config = roles === 'elected' ? { allAckInSyncStateSet: true } : {};
  const topology = {
    namesrvs: [{ release: 'new', controller: roles === 'elected', host: 'n' }],
    brokers: [{ group: 'orders', release: 'new', roles, replicas: hosts.length, hosts, config, configs }],
  };
  const start = 'Given the topology "own.yaml", with traffic\nAnd the master is on host "a"\n';
  const feature = featureOf(
    Object.fromEntries(Object.entries(scenarios).map(([title, steps]) => [title, start + steps])),
  );
  const files = { 'own.yaml': JSON.stringify(topology), 'own.feature': feature };
  const { stdout, stderr, exitCode } = await conformanceIn(
    folder.path,
    files,
    'own.feature',
    '--json',
    '--no-endings',
    '--no-confirm',
  );
  const results = stdout === '' ? [] : (JSON.parse(stdout) as RunReport).scenarios;
  return { verdicts: results.map(({ verdict }) => verdict), stderr, exitCode };
}

for (const [name, layout] of Object.entries(layouts))
  test(`the general steps pass on a healthy group: ${name}`, async () => {
    const end = '\nThen no acknowledged message is lost';
    const { verdicts, stderr } = await run(layout, {
      restarts: inEveryMode + end,
      masters: ofMode[layout.roles] + end,
    });
    assert.deepEqual(verdicts, ['pass', 'pass'], stderr);
  });

test('a state that is false after Then fails, instead of being brought about', async () => {
  const { verdicts, stderr } = await run(layouts.pair, {
    master: 'Then the group is online\nAnd the master is on host "b"',
    controller: 'Then the group is online\n* the leading controller is on host "b"',
    slave: 'When a slave restarts\nThen the slave stays master',
  });
  assert.deepEqual(verdicts, ['fail', 'fail', 'fail'], stderr);
});

test('a state that must stay true fails if it lapses', async () => {
  const stays = 'the slave is in the SyncStateSet, and that stays true';
  const { verdicts, stderr } = await run(layouts.pair, {
    holds: `When a slave restarts\nThen ${stays} for 1500 ms`,
    lapses: `Then the group is online\nWhen a slave has stalled replication connections\nThen ${stays} for 30000 ms`,
  });
  assert.deepEqual(verdicts, ['pass', 'fail'], stderr);
});

test('a step that does not fit the cluster is refused', async () => {
  const { exitCode, stderr } = await run(layouts['fixed roles'], {
    mode: 'Then a slave is in the SyncStateSet',
    late: 'Then the first replica with asyncLearner=true',
  });
  assert.equal(exitCode, 3, stderr);
  for (const reason of [/needs a group in controller mode/, /would have no effect/]) assert.match(stderr, reason);
});
