// The mistakes that only a running cluster shows, and the steps that must not mistake a healthy or a broken one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../lab/targets/reference-programs.ts';
import { plantedDefects } from '../../suite/planted/planted-defect.ts';
import { buildChangedServer } from '../../suite/planted/source-changes.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { conformanceIn, conformanceWith, featureOf } from './own-features.fixture.ts';

const pair = 'Given a group under one controller, with traffic';
const failover = 'Then another replica becomes master and accepts writes';

async function run(scenarios: Readonly<Record<string, readonly string[]>>, conformance = conformanceIn) {
  await using folder = await temporaryFolder();
  const feature = featureOf(
    Object.fromEntries(Object.entries(scenarios).map(([title, steps]) => [title, steps.join('\n')])),
  );
  const options = ['--json', '--no-endings', '--no-confirm'];
  const { stdout, stderr, exitCode } = await conformance(
    folder.path,
    { 'own.feature': feature },
    'own.feature',
    ...options,
  );
  assert.notEqual(stdout, '', stderr);
  const results = (JSON.parse(stdout) as RunReport).scenarios;
  return { exitCode, resultOf: (title: string) => results.find(({ name }) => name === title)! };
}

test("a wait that the scenario's own faults make hopeless is its mistake, and the reason is named", async () => {
  const { exitCode, resultOf } = await run({
    'cut in the wrong order': [
      pair,
      'When the network from the master to the slave is cut',
      'And the network from the slave to the master is cut',
      'And the slave leaves the SyncStateSet',
      'And the master cannot reach the controllers',
      failover,
    ],
    'no controller': [pair, 'When the controller is killed', 'And the master is killed', failover],
    'no election due': [pair, 'When the master has a slow network', failover],
    'no NameServer': [pair, 'When the NameServer is killed', 'And the master is killed'],
    'another group': [
      'Given two groups under an embedded controller, with traffic',
      'When the master of the other group is killed',
      'Then it is a slave',
    ],
    'a stopped subject': [pair, 'When a slave is killed', 'Then the slave has caught up'],
    'the only copy': ['Given the second replica starts later', pair, 'When the master restarts without its data'],
  });
  assert.equal(exitCode, 3);
  const reasons = {
    'cut in the wrong order':
      /no election is possible: the SyncStateSet was \{broker-a-\d\}.*"the master is disconnected"/,
    'no controller': /no election is possible: .* 0 of 1 controllers/,
    'no election due': /no election is due/,
    'no NameServer': /asks the NameServers, but the scenario has left 0 of 1/,
    'another group': /checks only replicas of broker-a, but broker-b-0/,
    'a stopped subject': /needs broker-a-\d to run/,
    'the only copy': /would delete the only copy of the acknowledged messages, on broker-a-0/,
  };
  for (const [title, reason] of Object.entries(reasons)) {
    assert.match(resultOf(title).failure!, /^The feature is wrong: /, title);
    assert.match(resultOf(title).failure!, reason);
  }
});

test('traffic that cannot begin, and states that the scenario has made impossible, are its mistake', async () => {
  const three = 'Given 3 replicas under three controllers, with traffic';
  const mistakes = {
    'first traffic without controllers': {
      steps: [
        'Given a group under one controller',
        'When the controller is killed',
        'Then producers and consumers work',
      ],
      reason: /asks the leading controller, but the scenario has left 0 of 1/,
    },
    'first traffic without a slave': {
      steps: ['Given a group under one controller', 'When a slave is killed', 'Then producers and consumers work'],
      reason: /needs broker-a-\d to run/,
    },
    'a slave is left': {
      steps: [
        three,
        'When a slave is killed',
        'And 3 seconds pass',
        'Then the master withholds messages that no other broker has',
      ],
      reason: /needs every other replica to be down/,
    },
    'paused voters': {
      steps: [
        three,
        'When every following controller is paused',
        'Then the controller that is left votes once in a term',
      ],
      reason: /needs a controller that is down/,
    },
  };
  const { resultOf } = await run(
    Object.fromEntries(Object.entries(mistakes).map(([title, { steps }]) => [title, steps])),
  );
  for (const [title, { reason }] of Object.entries(mistakes)) {
    assert.match(resultOf(title).failure ?? 'It passed.', /^The feature is wrong: /, title);
    assert.match(resultOf(title).failure!, reason);
  }
});

test('controllers that elect nobody although they could fail the step, which names the SyncStateSet', async () => {
  const programs = await buildChangedServer(plantedDefects(['controller-ignores-dead-masters'], 'reference')[0]!);
  const { resultOf } = await run(
    { silent: [pair, 'When the master is paused', 'And 1 second passes', failover] },
    conformanceWith({ env: { [bundleFolderEnvVariable]: programs } }),
  );
  assert.doesNotMatch(resultOf('silent').failure!, /The feature is wrong/);
  assert.match(resultOf('silent').failure!, /the SyncStateSet was \{broker-a-0, broker-a-1\}/);
});

test('general steps mean what they say outside controller mode, and a slave that nothing is compared with is inconclusive', async () => {
  const fixed = 'Given an ASYNC_MASTER with a slave, new brokers, with traffic';
  const { resultOf } = await run(
    {
      follower: [
        'Given three new brokers in a DLedger group, with traffic',
        'When a slave restarts',
        'Then the slave has caught up',
      ],
      'fixed master': [fixed, 'When the master is killed', 'And the master comes back', 'Then sends are acknowledged'],
      'same slave': [pair, 'When a slave is killed', 'And a slave comes back', 'Then the group is online'],
      'taken address': [
        fixed,
        'When the master is killed, and the master of another group takes its address',
        'And 2 seconds pass',
        'And the master comes back',
        'Then the slave has caught up',
      ],
      alone: [
        'Given brokers with slaveReadEnable=true',
        fixed,
        'When the master is killed',
        'Then the slave returns the same messages',
      ],
    },
    conformanceWith({ expectsInconclusive: true }),
  );
  for (const title of ['follower', 'fixed master', 'same slave', 'taken address'])
    assert.equal(resultOf(title).verdict, 'pass', `${title}: ${resultOf(title).failure}`);
  assert.equal(resultOf('alone').verdict, 'inconclusive');
  assert.match(resultOf('alone').failure!, /Nothing was compared/);
});

test('forwarding to another group is not supported by the reference server, even without the tag', async () => {
  const { resultOf } = await run({
    // A run without any supported scenario would be inconclusive.
    supported: [pair],
    forwards: [
      'Given a group whose slave can act as master, and a second group',
      'And producers and consumers work',
      'When the master is sent 1 direct message with a timer of 15 s',
      'Then the master of the other group delivers the direct messages within 30 s',
    ],
  });
  assert.equal(resultOf('forwards').verdict, 'unsupported');
});
