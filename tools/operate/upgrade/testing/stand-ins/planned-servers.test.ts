import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PlannedServer, type Step } from './planned-servers.fixture.ts';

test('a stopped pod may come back as it was, but not on the new release without its setting', () => {
  const edit = { kind: 'settings', changes: [{ key: 'minInSyncReplicas', to: '2' }] };
  const steps = [
    { verb: 'stop', servers: ['pod'], hand: [{ parts: [edit] }] },
    { verb: 'upgrade', servers: ['pod'], hand: [], release: '5.5.0' },
    { verb: 'start', servers: ['pod'], hand: [] },
  ] as unknown as Step[];
  const plan = new PlannedServer('pod', { version: '5.3.3', pairs: {}, runs: true }, steps, '5.3.3');
  const deviation = (version: string, done: number) =>
    plan.deviationOf({ version, pairs: {} }, plan.window(done), [], []);
  assert.equal(deviation('5.3.3', 2), null);
  assert.equal(deviation('5.5.0', 2), '5.5.0 with minInSyncReplicas unset instead of 2');
  assert.equal(deviation('5.3.3', 3), '5.3.3 instead of 5.5.0');
});

test('a server that is stopped for the second time may not come back on its first release', () => {
  const steps = ['5.3.3', '5.5.0'].flatMap((release) =>
    ['stop', 'upgrade', 'start'].map((verb) => ({ verb, servers: ['pod'], hand: [], release })),
  ) as unknown as Step[];
  const plan = new PlannedServer('pod', { version: '4.9.7', pairs: {}, runs: true }, steps, '4.9.7');
  assert.deepEqual(new Set(plan.window(5).map(({ version }) => version)), new Set(['5.3.3', '5.5.0']));
});

test('a setting that is made early is allowed in an unplanned restart, but not in the start of a rollback', () => {
  const steps = ['set', 'stop', 'set', 'start'].map((verb) => ({
    verb,
    servers: ['pod'],
    hand: [],
    settings: verb === 'set' ? [{ server: 'pod', key: 'slaveReadEnable', value: 'true' }] : [],
  })) as unknown as Step[];
  const plan = new PlannedServer('pod', { version: '4.9.7', pairs: {}, runs: true }, steps, '4.9.7');
  const start = { version: '4.9.7', pairs: { slaveReadEnable: 'true' } };
  assert.equal(plan.deviationOf(start, plan.window(1), [], []), null);
  assert.equal(plan.deviationOf(start, [plan.at(1)], [], []), '4.9.7 with slaveReadEnable true instead of unset');
});
