import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CampaignJournal } from './journal.ts';
import { runAndRecord } from './run-schedules.fixture.ts';
import { fault, upgrade } from './action.fixture.ts';

test('a schedule that mixes upgrades with faults passes, and upgrades each process once', async (t) => {
  const actions = [
    upgrade('every controller'),
    upgrade('every NameServer'),
    upgrade('every slave'),
    fault(['the master', 'a slave'], 'paused', 300),
    fault('the master', 'killed'),
    upgrade('the old master'),
  ];
  const { run, journal } = await runAndRecord(t, {
    group: '2 replicas under an embedded controller',
    settings: { allAckInSyncStateSet: 'true' },
    from: 'reference:new',
    actions,
  });
  const { observations, failure } = run.scenario;
  const count = (name: string) => observations.filter(({ what }) => what === name).length;
  // The NameServer is upgraded together with its embedded controller, and the killed broker needs no termination.
  assert.deepEqual(['upgraded', 'terminated', 'paused'].map(count), [3, 2, 2], JSON.stringify(observations));
  assert.equal(journal.entries[0]?.masters.length, 2);
  assert.deepEqual([run.scenario.verdict, journal.findings], ['pass', []], failure ?? '');
  assert.deepEqual(new CampaignJournal(journal.folder).entries, journal.entries);
});
