import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { planScopeOf, planScopeText } from './fit.ts';
import { planForServers } from '../testing/planned.fixture.ts';
import { sampleServers, sampleControllers } from '../testing/samples.fixture.ts';

test('the servers that a plan does not upgrade are derived from its steps', () => {
  const scopes = {
    'nameservers-one-by-one': { left: ['broker'], done: [] },
    'cluster-to-controller-mode': { left: [], done: [] },
    'master-slave-aligned': { left: [], done: ['namesrv', 'controller'] },
    'controllers-past-5.2': { left: ['broker'], done: ['namesrv'] },
    'rolling-restart': { left: [], done: [] },
    'dledger-beside': { left: [], done: [] },
  } as const;
  for (const [name, scope] of Object.entries(scopes)) assert.deepEqual(planScopeOf(readPlan(name)), scope, name);
});

test('the scope text names the servers whose upgrade the plan does not rehearse', async () => {
  const textOf = async (plan: string, ...more: string[]) =>
    planScopeText(await planForServers(sampleServers(['production-4.9', ...more]), plan));
  assert.deepEqual(await textOf('nameservers-one-by-one'), ['This plan leaves the brokers on 4.9.7.']);
  assert.deepEqual(await textOf('master-slave-aligned', ...sampleControllers), [
    'This plan assumes that the NameServers and the controllers already run 5.3.3. Their upgrade is not rehearsed.',
  ]);
  assert.deepEqual(await textOf('cluster-to-controller-mode', ...sampleControllers), []);
});
