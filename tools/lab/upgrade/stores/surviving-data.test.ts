import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PlanAction } from '../action.ts';
import type { SiteMember } from '../site.ts';
import { effectsOf } from '../verbs/verbs.ts';
import { SurvivingData } from './surviving-data.ts';

const master = { name: 'master', group: 'a' } as SiteMember;
const slave = { name: 'slave', group: 'a' } as SiteMember;
const controller = { name: 'controller', group: null } as SiteMember;
const allTables = ['topics', 'consumer groups', 'consumer offsets', 'request modes'];
const clear = (...except: string[]): PlanAction => ({ verb: 'clear', of: { except } });
const copy = (from: 'master' | 'kept', only?: string[]): PlanAction => ({ verb: 'copy', of: { from, only } });

type Step = readonly [PlanAction, SiteMember];

function after(...steps: readonly Step[]): SurvivingData {
  const surviving = new SurvivingData();
  for (const [action, member] of steps) surviving.apply(effectsOf(action), member, new Map([['a', master]]));
  return surviving;
}

test('emptying a slave or a controller excuses nothing on the master', () => {
  const surviving = after([clear(), slave], [clear(), controller]);
  assert.deepEqual([surviving.discardedTables('master'), surviving.hasNewLogFiles('master')], [[], false]);
  assert.deepEqual([surviving.discardedTables('slave'), surviving.hasNewLogFiles('slave')], [allTables, true]);
});

test('an emptied store must keep the tables that the step spares', () => {
  const surviving = after([clear('config/topics.json', 'config/subscriptionGroup.json'), master]);
  const entries = ['topic', 'group', 'offset'] as const;
  assert.deepEqual(
    entries.map((entry) => surviving.hasEntry('master', entry)),
    [true, true, false],
  );
});

test('a store must have what was copied into it, if the source had it', () => {
  const discarded = (...steps: Step[]) => after([clear(), slave], ...steps).discardedTables('slave');
  assert.deepEqual(discarded([copy('master'), slave]), []);
  assert.deepEqual(discarded([copy('master', ['config/topics.json']), slave]), allTables.slice(1));
  assert.deepEqual(discarded([clear(), master], [copy('master'), slave]), allTables);
  assert.deepEqual(discarded([{ verb: 'seed', of: null }, slave]), allTables);
  assert.deepEqual(after([clear(), master], [copy('kept'), master]).discardedTables('master'), []);
});

test('neither a conversion nor a deleted file excuses a lost table', () => {
  const deletion: PlanAction = { verb: 'delete', of: ['config/consumerOffset.json'] };
  const surviving = after([{ verb: 'convert', of: null }, master], [deletion, master]);
  assert.deepEqual(surviving.discardedTables('master'), []);
});
