import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupStateInSnapshot } from '../../lab/cluster/group-state.ts';
import type { ConditionContext } from '../../lab/upgrade/conditions/condition-context.ts';
import { checkCondition } from '../../lab/upgrade/conditions/conditions.ts';
import { addressOf, stoppedServerFields, healthySnapshot, replica } from '../../model/cluster/snapshot.fixture.ts';
import { Deployment } from '../../model/deployment/deployment.ts';
import { diagnose } from '../../operate/doctor/diagnose.ts';
import type { StoredStep } from '../../operate/upgrade/follow/observe/expected-state.ts';
import { checkRequirement } from '../../operate/upgrade/follow/decide/step-conditions.ts';
import { renderSnapshot } from '../../operate/watch/render-snapshot.ts';

const servers = [addressOf(0)];
const groups = ['broker-a'];

for (const [title, now, isWell] of [
  ['a healthy master is online and in sync', healthySnapshot(), true],
  [
    'a dead master that is still listed is neither',
    healthySnapshot({ brokers: [replica(0, stoppedServerFields), replica(1)] }),
    false,
  ],
] as const)
  test(`${title}, for scenarios, rehearsals, follow, watch and the doctor`, async () => {
    const site = { replicas: () => [], namesrvs: [], cluster: { observer: { snapshot: () => Promise.resolve(now) } } };
    const context = {
      site,
      load: { topics: [] },
      members: servers.map((name) => ({ name })),
      groups,
    } as unknown as ConditionContext;
    const observation = { now, previous: now, begun: now, executed: now, isSettled: false, quietMs: 0 };
    const step = { servers, groups } as StoredStep;
    const answers: Record<string, boolean> = {
      scenario: groupStateInSnapshot(now, 'broker-a').isListed,
      watch: !renderSnapshot(now, { columns: 80, rows: 24 })[1]!.includes('SILENT'),
      doctor: !diagnose(new Deployment([], [], [], [], now)).some(({ severity }) => severity === 'error'),
    };
    for (const condition of ['online', 'in the SyncStateSet'] as const) {
      answers[`rehearsal: ${condition}`] = (await checkCondition(condition, context)).holds;
      answers[`follow: ${condition}`] = checkRequirement({ condition, step }, observation).answer.value === 'yes';
    }
    assert.deepEqual(answers, Object.fromEntries(Object.keys(answers).map((who) => [who, isWell])));
  });
