import assert from 'node:assert/strict';
import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { action, fault, upgrade } from './action.fixture.ts';
import { runAndRecord } from './run-schedules.fixture.ts';
import type { Schedule } from './schedule.ts';

// The NameServer keeps running. If it restarts and a slave registers before its master, Apache's slave stops copying
// consumer offsets until its next registration, so the verdict would depend on which of the two comes first.
const schedule: Schedule = {
  group: 'a group under one controller',
  settings: { allAckInSyncStateSet: 'true' },
  from: 'apache:5.3.3',
  actions: [
    upgrade('every controller'),
    upgrade('every slave'),
    action(fault('the master', 'killed'), '50 more messages are acknowledged'),
    upgrade('the old master'),
  ],
};

test('a schedule upgrades an Apache cluster between its faults', {
  skip: await skipWithout('java', 'mvn'),
}, async (t) => {
  const { scenario, cause } = (await runAndRecord(t, schedule, 'apache:5.5.1')).run;
  assert.ok(scenario.verdict === 'pass' || cause?.isKnown, scenario.failure ?? scenario.verdict);
  assert.equal(scenario.observations.filter(({ what }) => what === 'upgraded').length, 3);
});
