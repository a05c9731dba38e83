// Procedures for clusters in controller mode, as operators write them, each with exactly the warnings that it must get.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import path from 'node:path';
import { readFileSync } from 'node:fs';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { writeFiles } from '../containers.fixture.ts';
import { review, type Procedure, assertWarnings, titleOf } from './procedures.fixture.ts';

const emptied = 'clear: { except: [] }';
const unembed = 'unset: [enableControllerInNamesrv]';

const procedures: readonly Procedure[] = [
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

for (const procedure of procedures) test(titleOf(procedure), () => assertWarnings(procedure));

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
