import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { referenceTarget } from '../../targets/reference.ts';
import type { Target } from '../../targets/target.ts';
import { prepareClusterSite } from '../scenarios/cluster-site.ts';
import { parsePlan } from '../plan-file.ts';
import { expandPlanToScript } from '../script/script.ts';
import { warningsOf } from './order-rule.ts';

const release = (rocketmq: string): Target => ({
  ...referenceTarget(rocketmq.startsWith('4.') ? 'old' : 'new'),
  name: rocketmq,
  rocketmq,
});

/** Returns each warning as `line rule`. The first step is on line 1. */
async function warningsFor(steps: readonly string[], from = '4.9.7'): Promise<string[]> {
  await using folder = await temporaryFolder();
  const plan = parsePlan('x', `steps: [${steps.map((step) => `{ ${step} }`).join(',\n  ')}]`);
  const cluster = { profile: readProfile('tuned'), seed: 1, evidenceFolder: folder.path };
  const shape = { namesrvs: 2, controllers: 1, groups: 1, replicas: plan.start.roles === 'dledger' ? 3 : 2 };
  await using prepared = await prepareClusterSite({ plan, shape, from: release(from), to: release('5.5.1'), cluster });
  const script = expandPlanToScript(plan, prepared.site, new Map([['broker-a', prepared.site.brokers[0]!]]));
  return warningsOf(script).map(({ place, rule }) => `${place().replace('x.yaml:', '')} ${rule}`);
}

const mode = "set: { enableControllerMode: true, controllerAddr: '{controllers}', allAckInSyncStateSet: true }";
const move = [
  'start: controllers',
  'forbid writes: master',
  'freeze: master',
  'wait: aligned',
  'stop: slaves',
  'stop: master',
  'upgrade: replicas',
  `${mode}, on: replicas`,
  'unset: [brokerRole, brokerId], on: replicas',
  'start: master',
  'allow writes: master',
  'start: slaves',
];
const drain = [
  'forbid writes: replicas',
  'wait: nothing pending',
  'wait: drained',
  'stop: replicas',
  'clear: { except: [config] }, on: replicas',
  'upgrade: replicas',
  'unset: [enableDLegerCommitLog], on: replicas',
  `${mode}, on: replicas`,
  'start: replicas',
  'allow writes: replicas',
];
const slavesFirst = move.toSpliced(9, 3, 'start: slaves', 'start: master', 'allow writes: master');
const unaligned = move.toSpliced(2, 2);
const swap = [
  'upgrade: replicas',
  'set: { brokerId: 0, brokerRole: ASYNC_MASTER }, on: slaves',
  'set: { brokerId: 1, brokerRole: SLAVE }, on: master',
  'start: master',
  'start: slaves',
];
const copy = 'copy: { from: master }, on: slaves';

test('correct procedures get no warning', async () => {
  const byCommand = move
    .with(1, 'mqadmin: wipeWritePerm -b broker-a')
    .with(2, 'wait: not written')
    .with(10, 'mqadmin: addWritePerm -b broker-a');
  const editsFirst = [...move.slice(6, 8), ...move.toSpliced(6, 2)];
  for (const steps of [
    move,
    drain,
    slavesFirst,
    byCommand,
    editsFirst,
    [...move.slice(1, 6), ...swap, 'allow writes: master'],
    unaligned.toSpliced(4, 0, copy),
  ])
    assert.deepEqual(await warningsFor(steps), [], steps.join('\n'));
});

const mistakes: readonly (readonly [expected: string, steps: readonly string[], from?: string])[] = [
  ['10 slave-first', slavesFirst.with(3, 'pause: 30s')],
  ['8 slave-first', unaligned.with(7, 'start: replicas')],
  ['11 slave-behind', move.toSpliced(2, 1)],
  ['12 slave-behind', move.toSpliced(2, 2, 'wait: aligned', 'freeze: master')],
  ['5 endless-wait', move.toSpliced(3, 2, 'stop: slaves', 'wait: aligned')],
  ['3 frozen-timers', move, '5.3.3'],
  ['9 mode-needs-release', move.toSpliced(6, 1)],
  ['9 no-controller', [...move.slice(1), 'start: controllers']],
  ['9 mixed-modes', move.toSpliced(4, 1).with(10, 'restart: slaves')],
  ['12 two-masters', move.with(7, 'keep synchronous: replicas')],
  ['2 slave-without-id', ['unset: [brokerId], on: slaves', 'restart: slaves']],
  ['10 not-running', move.toSpliced(9, 2, 'allow writes: master', 'start: master')],
  ['2 left-closed', move.toSpliced(10, 1)],
  ['5 left-stopped', move.slice(0, -1)],
  ['13 not-restarted', [...move, 'set: { maxMessageSize: 1024 }, on: master']],
  ['1 not-upgraded', ['restart: slaves']],
  ['1 last-nameserver', ['stop: NameServers', 'upgrade: NameServers', 'start: NameServers']],
  ['4 copy-source', unaligned.toSpliced(3, 0, copy)],
  ['1 store-in-use', ['keep: slaves']],
  ['5 unread-messages', drain.toSpliced(1, 2, 'wait: drained', 'wait: nothing pending')],
  ['8 dledger-store', drain.toSpliced(4, 1)],
  ['9 no-topics', drain.with(4, 'clear: { except: [] }, on: replicas')],
  ['9 two-modes', drain.with(6, 'unset: [enableDLegerCommitLog], on: master')],
  ['9 asynchronous', drain.with(7, drain[7]!.replace(', allAckInSyncStateSet: true', ''))],
  ['2 no-successor', ['stop: controllers', 'stop: master', 'upgrade: controllers', 'start: controllers'], '5.3.3'],
  ['1 left-unknown', ['forget group: master', 'restart: controllers'], '5.5.1'],
  [
    '2 controller-records',
    ['stop: controllers', 'clear: { except: [] }, on: controllers', 'start: controllers'],
    '5.5.1',
  ],
  ['15 epochs-in-use', [...move, 'stop: slaves', 'delete: [epochFile*], on: slaves', 'start: slaves']],
  ['6 slave-first', ['stop: replicas', ...swap]],
  ['4 left-without-master', ['stop: replicas', ...swap.toSpliced(1, 1)]],
  [
    '4 moved-store',
    ['stop: replicas', 'upgrade: replicas', 'set: { storePathRootDir: /new }, on: master', 'start: replicas'],
  ],
  ['3 old-records', ['stop: controllers', 'upgrade: controllers', 'start: controllers'], '5.1.0'],
];

for (const [expected, steps, from] of mistakes)
  test(`the first warning is at line ${expected}`, async () => {
    assert.equal((await warningsFor(steps, from))[0], expected);
  });
