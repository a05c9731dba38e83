// Procedures as operators write them, each with exactly the warnings that it must get.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import path from 'node:path';
import { readFileSync } from 'node:fs';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { planNames, readPlan, demonstratesHarm } from '../../../../lab/upgrade/plan-file.ts';
import { warningsOf } from '../../../../lab/upgrade/rules/order-rule.ts';
import { siteFor } from '../../follow/simulation/sites.fixture.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { casesFolder } from '../cases.fixture.ts';
import { writeFiles } from '../containers.fixture.ts';
import { dryRun } from '../dry-run.fixture.ts';
import { type ClusterName, type Reviewed, review, planFile, reviewSteps } from './procedures.fixture.ts';
import { onlyInFullRun } from '../../../../../reference-impl/base/full-run.fixture.ts';

const files: readonly (readonly [plan: string, cluster: ClusterName, warnings: readonly string[]])[] = [
  ['bad-both-masters', 'two groups', ['7 no-writable-group']],
  ['bad-slave-first', 'into controller mode', ['11 slave-first']],
  ['bad-two-controllers-down', 'embedded', ['6 controller-majority']],
  ['bad-controller-stores-deleted', 'embedded', ['3 last-nameserver', '3 controller-majority', '4 controller-records']],
  ['bad-old-controller-not-retired', 'with a new controller', ['4 duplicate-controller']],
  ['good-embedded-rolling', 'embedded', []],
  ['good-standalone-controllers', 'embedded, same release', []],
];

for (const [plan, cluster, expected] of files)
  test(`${plan} gets the right warnings, and no false statement`, async () => {
    const { warnings, notes } = await review(cluster, { plan: planFile(plan) });
    assert.deepEqual(warnings, expected);
    assert.doesNotMatch(notes, /Before the upgrade|leaves the controllers/);
    if (expected.length === 0) assert.doesNotMatch(notes, /Do not begin yet|This plan leaves/);
  });

const upgrade = '[stop, upgrade, keep synchronous, start]';
const slaves = `for: each slave, steps: ${upgrade}`;
const masters = `for: each master, steps: ${upgrade}`;
const emptied = 'clear: { except: [] }';
const unembed = 'unset: [enableControllerInNamesrv]';

const procedures: readonly (readonly [
  what: string,
  cluster: ClusterName,
  steps: readonly string[],
  warnings: readonly string[],
])[] = [
  [
    'a host with a master and the slave of the other group stops',
    'two groups',
    ['stop: 192.0.2.21', 'start: 192.0.2.21'],
    ['1 no-writable-group'],
  ],
  [
    'both groups are closed at once',
    'two groups',
    ['forbid writes: [broker-a, broker-b]', slaves, masters, 'allow writes: [broker-a, broker-b]'],
    ['1 no-writable-group'],
  ],
  ['a group is never reopened', 'two groups', ['forbid writes: master', slaves, masters], ['1 left-closed']],
  [
    'the producers stop before the whole cluster does',
    'two groups',
    [
      'load: off',
      `for: once, steps: [stop: replicas, upgrade: replicas, keep synchronous: replicas, start: replicas]`,
      'load: on',
    ],
    [],
  ],
  ['the producers never start again', 'two groups', ['load: off', slaves, masters], ['1 left-without-producers']],
  [
    'named groups are upgraded in turn',
    'two groups',
    [
      `for: [group broker-b, group broker-a], steps: [forbid writes: master, { ${slaves} }, { ${masters} }, allow writes: master]`,
    ],
    [],
  ],
  [
    'a master needs a third replica',
    'two groups',
    [slaves, 'for: each master, steps: [stop, upgrade, set: { inSyncReplicas: 3, totalReplicas: 3 }, start]'],
    ['2 too-few-replicas'],
  ],
  [
    'a master loses its consumer offsets',
    'two groups',
    [slaves, 'for: each master, steps: [stop, delete: [config/consumerOffset.json], upgrade, keep synchronous, start]'],
    ['2 no-offsets'],
  ],
  [
    'a master is emptied once its slave has the whole log',
    'two groups',
    [
      'forbid writes: master of broker-a',
      'freeze: master of broker-a',
      'wait: aligned',
      'stop: master of broker-a',
      `${emptied}, on: master of broker-a`,
      'start: master of broker-a',
    ],
    ['6 empty-master'],
  ],
  [
    'a master is emptied after a drain, but its slave is not',
    'two groups',
    [
      'forbid writes: master',
      'wait: nothing pending',
      'wait: drained',
      'stop: master',
      'clear: { except: [config] }, on: master',
      'start: master',
      'allow writes: master',
    ],
    ['6 empty-master'],
  ],
  [
    'a slave takes over from a master that stopped under traffic',
    'two groups',
    [
      'stop: master of broker-a',
      'for: broker-a-s, steps: [stop, set: { brokerId: 0, brokerRole: SYNC_MASTER }, start]',
      'set: { brokerId: 1, brokerRole: SLAVE }, on: master of broker-a',
      'start: master of broker-a',
    ],
    ['2 slave-first'],
  ],
  ['a master and its slave stop together', 'two groups', ['stop: replicas', 'start: replicas'], ['1 whole-group-down']],
  [
    'a slave stops while its master is down',
    'two groups',
    ['stop: master', 'stop: slaves', 'start: master', 'start: slaves'],
    ['2 whole-group-down'],
  ],
  [
    'a closed group with fixed roles stops as a whole',
    'two groups',
    ['forbid writes: master', 'stop: replicas', 'start: replicas', 'allow writes: master'],
    [],
  ],
  [
    'the NameServers restart without a wait',
    'two groups',
    ['for: each NameServer, steps: [stop, upgrade, { start: it, after: [] }]'],
    ['1 unchecked-start'],
  ],
  [
    'a master is killed to save time',
    'two groups',
    ['hit: killed, on: master', 'start: master'],
    ['2 start-after-kill'],
  ],
  ['a crash is tried and mended', 'two groups', ['hit: killed, on: master', 'mend: master'], []],
  [
    'a slave is renamed',
    'two groups',
    ['for: broker-a-s, steps: [stop, set: { brokerName: broker-c }, upgrade, start]'],
    ['1 renamed-group'],
  ],
  [
    'a slave loses its NameServers',
    'two groups',
    ['for: broker-a-s, steps: [stop, unset: [namesrvAddr], upgrade, start]'],
    ['1 no-nameserver'],
  ],
  [
    'a 4.x NameServer gets a controller',
    'two groups',
    ['for: each NameServer, steps: [stop, set: { enableControllerInNamesrv: true }, start]'],
    ['1 controller-needs-release'],
  ],
  [
    'the master stops while its slave is down',
    'embedded, same release',
    ['stop: slaves', 'stop: master', 'start: master', 'start: slaves'],
    ['2 no-successor'],
  ],
  [
    'a closed group stops as a whole',
    'embedded, same release',
    ['forbid writes: replicas', 'stop: replicas', 'start: master', 'start: slaves', 'allow writes: replicas'],
    [],
  ],
  [
    'the only slave becomes a learner',
    'embedded, same release',
    ['for: each slave, steps: [stop, set: { asyncLearner: true }, { start: it, after: [serves] }]'],
    ['1 only-learners'],
  ],
  [
    'controllerAddr lists the NameServers',
    'embedded, same release',
    ["for: each slave, steps: [stop, set: { controllerAddr: '{namesrvs}' }, start]"],
    ['1 no-controller'],
  ],
  [
    'each controller is rebuilt while the others run',
    'embedded, same release',
    [`for: each controller, steps: [stop, ${emptied}, start]`],
    [],
  ],
  [
    'the Raft group is renamed one controller at a time',
    'embedded, same release',
    ['for: each NameServer, steps: [stop, set: { controllerDLegerGroup: other }, start]'],
    ['1 other-raft-group'],
  ],
  [
    'everything stops and starts at once, without producers',
    'embedded',
    ['load: off', 'stop: everything', 'upgrade: everything', 'start: everything', 'load: on'],
    [],
  ],
  [
    'mqadmin deletes the record of a running group',
    'embedded, same release',
    ["mqadmin: 'cleanBrokerMetadata -a {controller} -c {cluster} -bn {group} -l true'"],
    ['1 left-unknown'],
  ],
  ['both slaves stop together', 'three replicas', ['stop: slaves', 'start: slaves'], ['1 no-standby']],
  ['the slaves stop in turn', 'three replicas', ['for: each slave, steps: [stop, start]'], []],
  [
    'the controllers are removed, and no others start',
    'embedded, same release',
    [`for: each NameServer, steps: [stop, ${unembed}, start]`],
    ['1 controller-majority'],
  ],
  [
    'a standalone controller starts beside the embedded one',
    'embedded, same release',
    ['start: pay1-namesrv-controller'],
    ['1 duplicate-controller'],
  ],
  [
    'one named controller moves out',
    'embedded, same release',
    [`for: pay1-namesrv, steps: [stop, ${unembed}, start]`, 'start: pay1-namesrv-controller'],
    [],
  ],
  [
    'the controllers start afresh beside old epochs',
    'embedded, same release',
    [
      'forbid writes: replicas',
      'stop: replicas',
      'stop: controllers',
      `${emptied}, on: controllers`,
      'start: controllers',
      'start: replicas',
      'allow writes: replicas',
    ],
    ['6 stale-epochs'],
  ],
];

for (const [what, cluster, steps, expected] of procedures)
  test(`${what}: ${expected.join(', ') || 'no warning'}`, async () => {
    const { warnings } = await reviewSteps(cluster, steps);
    // A restart on the old release is a mistake of its own.
    assert.deepEqual(
      warnings.filter((warning) => !warning.endsWith('not-upgraded')),
      expected,
    );
  });

test('a master that is emptied under traffic is told of the log on its slave', async () => {
  const { warnings, remedies } = await reviewSteps('two groups', [
    'for: broker-a-s, steps: [stop, upgrade, start]',
    'stop: master of broker-a',
    'clear: {}, on: master of broker-a',
    'start: master of broker-a',
  ]);
  assert.deepEqual(warnings, ['3 unread-messages']);
  assert.deepEqual(remedies, [
    'Keep the store of broker-a, or make broker-a-s the master first. Empty only the store of a slave.',
  ]);
});

test('one controller can be replaced, and the brokers then list its successor', async () => {
  const plan = path.join(projectRoot, 'examples/replace-controller-plan.yaml');
  const { warnings, notes, written } = await review('with a new controller', { plan });
  assert.deepEqual(warnings, []);
  assert.doesNotMatch(notes, /Do not begin yet|Before the upgrade/);
  const { steps } = JSON.parse(String(written.get('steps.json'))) as StepsFile;
  // The old third controller hears of no leader while another has the new list of peers.
  assert.deepEqual(
    steps.filter(({ after }) => after.includes('led')).map(({ servers }) => servers),
    [['controller']],
  );
  assert.deepEqual(
    steps.filter(({ back }) => back?.after.includes('led')).map(({ servers }) => servers),
    [['pay1-namesrv']],
  );
  assert.match(
    String(written.get('window.md')),
    /controllerAddr=192\.0\.2\.31:9878;192\.0\.2\.32:9878;192\.0\.2\.34:9878\n/,
  );
});

test('embedded controllers move out without a danger, with generated files or with your own', async () => {
  await using folder = await temporaryFolder();
  const embedded = readFileSync(path.join(import.meta.dirname, 'embedded/pay1/namesrv.conf'), 'utf8');
  writeFiles(folder.path, { 'own.conf': embedded.replaceAll(/^(listenPort|enableControllerInNamesrv).*\n/gm, '') });
  const goal = 'standalone-controllers';
  const { warnings, notes, steps } = await review('embedded, same release', { goal, add: [folder.path] });
  assert.deepEqual(warnings, []);
  assert.doesNotMatch(notes, /Do not begin yet|Before the upgrade/);
  assert.deepEqual(
    steps.filter((step) => /^start .*(own|controller)$/.test(step)),
    ['start own', 'start pay2-namesrv-controller', 'start pay3-namesrv-controller'],
  );
});

test('named steps run as written, the brokers of a host stop first, and a wait stays with the named group', async () => {
  const { steps } = await reviewSteps('two groups', [
    'restart: 192.0.2.22',
    'forbid writes: master of broker-b',
    'wait: caught up',
    'stop: group broker-b',
  ]);
  assert.deepEqual(
    steps.filter((step) => !step.startsWith('set')),
    [
      'stop broker-a-s, broker-b',
      'stop rmq02-conf-namesrv',
      'start rmq02-conf-namesrv',
      'start broker-a-s, broker-b',
      'forbid writes broker-b',
      'wait broker-b-s, broker-b',
      'stop broker-b-s, broker-b',
    ],
  );
  await assert.rejects(
    reviewSteps('two groups', ['stop: broker-a-z']),
    /plan\.yaml:1 "broker-a-z" is no server.*Did you mean broker-a.*Groups: broker-a, broker-b\./,
  );
});

test('the recommended plan goes group by group, and uses the units of each host', async () => {
  const { steps, notes, written } = await review('two groups');
  const order = (group: string) => [
    `forbid writes ${group}`,
    `stop ${group}-s`,
    `stop ${group}`,
    `allow writes ${group}`,
  ];
  assert.deepEqual(
    steps.filter((step) => /^(stop|\w+ writes) broker/.test(step)),
    [...order('broker-a'), ...order('broker-b')],
  );
  assert.doesNotMatch(notes, /stop a slave while|not among these files|matched with namesrvAddr/);
  assert.doesNotMatch(String(written.get('window.md')), /mqshutdown/);
});

test('the stop of a busy slave gets a note, which claims to avoid downtime only if the plan has none', async () => {
  const rolling = await review('embedded', { plan: planFile('good-embedded-rolling') });
  assert.match(rolling.notes, /Step 13 is the first to stop a slave.* That avoids downtime/);
  const withDowntime = await review('into controller mode', { plan: planFile('bad-slave-first') });
  assert.match(withDowntime.notes, /Step 9 is the first to stop a slave.* To rule that out/);
  const together = await reviewSteps('two groups', ['stop: replicas', 'upgrade: replicas', 'start: replicas']);
  assert.match(together.notes, /Step 1 is the first to stop a slave/);
});

test('the loss of a lone master is accepted once, by the name of its issue', async () => {
  await using folder = await temporaryFolder();
  const offered = ({ printed }: Reviewed) =>
    Array.from(printed.matchAll(/^- \{ finding: upgrade\/(\S+),/gm), ([, name]) => name);
  assert.deepEqual(offered(await review('into controller mode')), [
    'lone-master-acknowledges',
    'flush',
    'risks-of-5.5.1',
  ]);
  writeFiles(folder.path, { 'accept.yaml': '- { finding: upgrade/lone-master-acknowledges, reason: we resend }' });
  const accept = path.join(folder.path, 'accept.yaml');
  assert.deepEqual(offered(await review('into controller mode', { accept })), ['flush', 'risks-of-5.5.1']);
});

test('an issue that only the old release has can be accepted, because the audit after the rollback can show it', async () => {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, { 'accept.yaml': '- { finding: upgrade/time-lookup-skips-messages, reason: as today }' });
  const { notes } = await review('into controller mode', { accept: path.join(folder.path, 'accept.yaml') });
  assert.match(notes, /^Accepted, upgrade\/time-lookup-skips-messages /m);
});

test('a path means the file of its own host, and a slave can dial the service of its master', async () => {
  const units = await dryRun([path.join(casesFolder, 'one-path-on-every-host')], {
    from: '4.9.7',
    to: '5.5.1',
    hostsByFolder: true,
  });
  assert.equal(String(units.written.get('window.md')).match(/^systemctl stop broker$/gm)!.length, 2);
  const { printed } = await dryRun([path.join(casesFolder, 'slave-dials-a-service-name')], { to: '5.5.1' });
  assert.doesNotMatch(printed, /haMasterAddress/);
});

test(
  "no built-in plan gets a warning, other than those that show a mistake or the guide's procedures with lagging slaves",
  onlyInFullRun,
  async () => {
    const warned = [];
    for (const plan of planNames()
      .map(readPlan)
      .filter((builtIn) => !demonstratesHarm(builtIn)))
      for (const size of [
        { groups: 1, replicas: 2 },
        { groups: 2, replicas: 3 },
      ])
        warned.push(...warningsOf((await siteFor(plan, size)).script).map(({ rule }) => `${plan.name}: ${rule}`));
    assert.deepEqual(
      [...new Set(warned)],
      ['controller-mode-from-5.1.0: slave-behind', 'master-slave-master-first: slave-behind'],
    );
  },
);
