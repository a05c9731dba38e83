import assert from 'node:assert/strict';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { planNames, readPlan, type UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { upgradedRoles } from '../../../lab/upgrade/script/plan-requirements.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { writeFiles } from './containers.fixture.ts';
import { confLinesAtLastStart } from '../plan/new-files.ts';
import { planForServers } from './planned.fixture.ts';
import { sampleServers } from './samples.fixture.ts';
import { guaranteeChangeMessages } from '../guarantees/decisions.ts';
import { plannedGuaranteeChanges } from '../guarantees/planned-changes.ts';

interface Cluster {
  readonly replicas: number;
  readonly to: string;
  readonly isAsynchronous?: true;
  /** Additional configuration lines for every broker. */
  readonly more?: string;
}

const targetOf = (release: string) => ({
  ...parseOneTarget(release.startsWith('4.') ? 'reference:old' : 'reference:new'),
  name: `some:${release}`,
  rocketmq: release,
});

/** Applies a plan to one group of the kind that the plan starts from. */
async function planOn(plan: UpgradePlan, { replicas, to, isAsynchronous, more = '' }: Cluster) {
  const { roles, controller, accounts, groupsJoin } = plan.start;
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const peers = ids.map((id) => `n${id}-a${id}:40911`).join(';');
  const elected = 'enableControllerMode=true\ncontrollerAddr=c:9878';
  const mode = (id: number) =>
    ({
      fixed: `brokerId=${id}\nbrokerRole=${id > 0 ? 'SLAVE' : isAsynchronous ? 'ASYNC_MASTER' : 'SYNC_MASTER'}`,
      elected: `${elected}${isAsynchronous ? '' : '\nallAckInSyncStateSet=true'}`,
      dledger: `enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerPeers=${peers}\ndLegerSelfId=n${id}`,
    })[roles];
  const broker = (group: string, id: number, lines: string) => [
    `broker-${group}${id}.conf`,
    `brokerName=${group}\nbrokerIP1=${group}${id}\nnamesrvAddr=n1:9876;n2:9876\naclEnable=${accounts}\n${lines}\n${more}\n`,
  ];
  const added = groupsJoin ? ids.map((id) => broker('b', id, elected)) : [];
  const controllers = [['controller.conf', 'controllerDLegerPeers=n0-c:9878\ncontrollerDLegerSelfId=n0\n']];
  const all = [...ids.map((id) => broker('a', id, mode(id))), ...added, ...(controller === 'none' ? [] : controllers)];
  await using folder = await temporaryFolder();
  writeFiles(folder.path, Object.fromEntries(all));
  const servers = sampleServers(['.'], { base: folder.path, add: added.map(([file]) => file!) });
  const from = ['4.9.7', '5.1.0', '5.1.4', '5.3.2'].find((release) => satisfies(release, plan.from))!;
  const files = await planForServers(servers, plan.name, targetOf(to), targetOf(from));
  const brokers = files.members.filter(({ group }) => group === (groupsJoin ? 'b' : 'a'));
  const keys = ['allAckInSyncStateSet', 'inSyncReplicas', 'minInSyncReplicas', 'totalReplicas'];
  /** Each broker's values of these keys when it starts on the new release, as written to `new-conf`. */
  const settings = brokers.map((member) =>
    confLinesAtLastStart(files.script, member, files.serverOf(member)!.file)
      .filter(({ key }) => keys.includes(key))
      .map(({ key, value }) => `${key}=${value}`)
      .toSorted()
      .join(' '),
  );
  const changes = plannedGuaranteeChanges(files).filter(({ guarantee }) =>
    ['replication', 'copies'].includes(guarantee),
  );
  const { dangers, decisions } = guaranteeChangeMessages(changes, files);
  return {
    files,
    settings: [...new Set(settings)],
    warnings: [...dangers, ...decisions.map(({ text }) => text)].join('\n'),
  };
}

const plans = planNames()
  .map(readPlan)
  .filter((plan) => upgradedRoles(plan).has('broker') || plan.start.groupsJoin);
const endsWithControllers = ({ start }: UpgradePlan) => start.controller !== 'none';

test('every plan keeps a synchronous group synchronous, and its rollback removes what it has set', async () => {
  assert.ok(plans.length >= 19);
  for (const plan of plans) {
    const { files, settings, warnings } = await planOn(plan, { replicas: 3, to: '5.5.1' });
    const withoutControllers = plan.start.roles === 'fixed' ? 'inSyncReplicas=2 totalReplicas=3' : '';
    // A group that first gets the new release with fixed roles keeps those settings. allAckInSyncStateSet overrides
    // them.
    const withControllers =
      plan.name === 'accounts-to-controller-mode'
        ? 'allAckInSyncStateSet=true inSyncReplicas=2 minInSyncReplicas=2 totalReplicas=3'
        : 'allAckInSyncStateSet=true minInSyncReplicas=2';
    const expected = endsWithControllers(plan) ? withControllers : withoutControllers;
    assert.deepEqual([settings, warnings], [[expected], ''], plan.name);
    for (const [i, { action, rollback }] of files.script.entries()) {
      const isReversible = files.script.slice(0, i).every(({ noReturn }) => noReturn === null);
      const keys = action.verb === 'set' ? Object.keys(action.of).filter((key) => /InSync|Replicas/.test(key)) : [];
      const restored = rollback?.action.verb === 'restore' ? rollback.action.of : [];
      assert.ok(!isReversible || keys.every((key) => restored.includes(key)), plan.name);
    }
  }
});

test('no plan changes how an asynchronous group replicates', async () => {
  for (const plan of plans.filter(({ start }) => start.roles !== 'dledger')) {
    const { settings, warnings } = await planOn(plan, { replicas: 3, to: '5.5.1', isAsynchronous: true });
    assert.deepEqual([settings, warnings], [[''], ''], plan.name);
  }
});

test('minInSyncReplicas is set only if the release needs it, and is left to the user for a group of two', async () => {
  const plan = readPlan('cluster-to-controller-mode');
  for (const replicas of [2, 3]) {
    const { settings, warnings } = await planOn(plan, { replicas, to: '5.3.3' });
    assert.deepEqual(settings, ['allAckInSyncStateSet=true']);
    assert.match(warnings, /copies of an acknowledged message is 2 now, and 1 after/);
    assert.doesNotMatch(warnings, /known issue/);
  }
  const { settings, warnings } = await planOn(plan, { replicas: 2, to: '5.5.1' });
  assert.deepEqual(settings, ['allAckInSyncStateSet=true']);
  assert.match(
    warnings,
    /^Decide before you begin, for a: .* 5\.5\.1 has a known issue.* refuses writes after a failover.* With three replicas/,
  );
});

test('a value that the user set is kept, with a warning if it makes the group less safe', async () => {
  const cases = [
    ['master-slave-aligned', 'allAckInSyncStateSet=false', /asynchronous.* keeps your value in broker-a0\.conf:7/],
    ['fixed-roles', 'inSyncReplicas=1', /asynchronous.* a needs inSyncReplicas=2/],
    ['dledger-with-its-data', 'minInSyncReplicas=1', /^Decide before you begin.* --configure minInSyncReplicas=2/],
    ['dledger-with-its-data', 'minInSyncReplicas=3', /^$/],
  ] as const;
  for (const [name, more, warning] of cases) {
    const { settings, warnings } = await planOn(readPlan(name), { replicas: 3, to: '5.5.1', more });
    assert.ok(settings.length === 1 && settings[0]!.includes(more), more);
    assert.match(warnings, warning);
  }
});

test('a custom plan that omits the step for synchronous replication gets a warning', async () => {
  const { files } = await planOn(readPlan('master-slave-aligned'), { replicas: 2, to: '5.3.3' });
  const script = files.script.filter(({ action }) => action.verb !== 'set' || !('allAckInSyncStateSet' in action.of));
  assert.match(
    runbookSectionsOf({ ...files, script }).dangers.join(),
    /a needs allAckInSyncStateSet=true on every replica/,
  );
});

test('no step waits for acknowledgements while the slaves that the master needs are stopped', async () => {
  const { files } = await planOn(readPlan('master-slave-master-first'), { replicas: 3, to: '5.5.1' });
  const waiting = (after: (step: (typeof files.script)[number]) => readonly string[] | undefined) =>
    files.script
      .filter((step) => after(step)?.includes('acknowledged'))
      .map(({ action, members }) => `${action.verb} ${members.map(({ name }) => name).join(' ')}`);
  assert.deepEqual(
    waiting(({ after }) => after),
    ['start broker-a1 broker-a2'],
  );
  assert.deepEqual(
    waiting(({ rollback }) => rollback?.after),
    ['stop broker-a1 broker-a2'],
  );
});

test('no plan keeps a broker synchronous before stopping it, since the rollback would start it with the new settings', () => {
  for (const name of planNames())
    for (const { steps } of readPlan(name).stages) {
      const verbs = steps.map((step) => step.do.verb);
      if (verbs.includes('keep synchronous'))
        assert.ok(verbs.lastIndexOf('stop') < verbs.indexOf('keep synchronous'), name);
    }
});
