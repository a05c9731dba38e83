import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Instruction } from '../../../lab/upgrade/instructions/instruction.ts';
import { runbookFor, runbookForFiles } from './cases.fixture.ts';
import { controllerModeFiles, kubernetesFiles } from './containers.fixture.ts';

const conf = '/srv/rocketmq/etc/broker-a.properties';
const rewritten = 'defaultsOfTheRelease';

/**
 * The master's files as the instructions change them. `updateBrokerConfig` rewrites the configuration, as a broker
 * does.
 */
class MasterFiles {
  readonly #files = new Map<string, Record<string, string>>();

  constructor(settings: Record<string, string>) {
    this.#files.set(conf, settings);
  }

  get settings(): Record<string, string> {
    return this.#files.get(conf)!;
  }

  execute(hand: readonly Instruction[]): void {
    for (const part of hand.flatMap(({ parts }) => parts)) {
      if (part.kind === 'settings' && part.pathOnHost === conf)
        for (const { key, to } of part.changes)
          if (to === null) delete this.settings[key];
          else this.settings[key] = to;
      if (part.kind !== 'command') continue;
      const [program, , source = '', target = ''] = part.argv;
      if (program === 'cp') this.#files.set(target, { ...this.#files.get(source)! });
      if (part.argv.includes('updateBrokerConfig'))
        Object.assign(this.settings, { [rewritten]: 'all', brokerPermission: part.argv.at(-1) });
    }
  }
}

const { files } = await runbookFor({
  paths: ['two-hosts-with-accounts', 'new-controllers'],
  plan: 'cluster-to-controller-mode',
  to: '5.3.1',
});
const master = files.masters.get('broker-a')!;
const steps = files.script.filter(({ members }) => members.includes(master));
const original = { brokerId: '0', brokerRole: 'SYNC_MASTER' };

test('the old master ends with the edits of the plan, and without the defaults that it wrote into its file', () => {
  const masterFiles = new MasterFiles({ ...original });
  for (const { action, hand } of steps) {
    masterFiles.execute(hand);
    assert.equal(masterFiles.settings[rewritten], undefined);
    if (action.verb === 'start') assert.equal(masterFiles.settings.brokerPermission, '4');
  }
  assert.deepEqual(Object.keys(masterFiles.settings), [
    'enableControllerMode',
    'controllerAddr',
    'allAckInSyncStateSet',
  ]);
});

test('a rollback from any step restarts the master with writes forbidden, and ends with the original file', () => {
  for (let done = 1; done <= steps.length; done++) {
    const masterFiles = new MasterFiles({ ...original });
    for (const { hand } of steps.slice(0, done)) masterFiles.execute(hand);
    for (const { rollback } of steps.slice(0, done).toReversed()) {
      masterFiles.execute(rollback?.hand ?? []);
      if (rollback?.action.verb === 'start')
        assert.deepEqual(masterFiles.settings, { ...original, brokerPermission: '4' });
    }
    assert.deepEqual(masterFiles.settings, original);
  }
});

test('the write permission is changed in a ConfigMap, unless other replicas read the same entry', async () => {
  const plan = 'master-slave-beside-old-nameservers';
  const controller = 'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-c:9878\ncontrollerDLegerSelfId=n0\n';
  const withControllers = await runbookForFiles({ ...kubernetesFiles, 'controller.conf': controller }, { plan });
  assert.match(JSON.stringify(withControllers.partsOf('forbid writes', 'broker-a-0')), /"to":"4".*"apply"/);
  assert.match(JSON.stringify(withControllers.partsOf('allow writes', 'broker-a-0')), /"from":"4","to":null.*"apply"/);
  const shared = await runbookForFiles(controllerModeFiles(), {
    plan: 'controller-mode-from-5.1.0-aligned',
    from: '5.1.0',
  });
  assert.ok(shared.partsOf('forbid writes', 'broker-a-0').every(({ kind }) => kind !== 'settings'));
});
