import assert from 'node:assert/strict';
import { test } from 'node:test';
import { workloadChoiceNotes, chooseWorkloadParts, type WorkloadCluster } from './choose-parts.ts';
import { workloadParts } from './kinds.ts';

const choose = (cluster: Partial<WorkloadCluster>, without: readonly string[] = []) =>
  chooseWorkloadParts({ release: 'new', versions: ['5.5.1'], brokers: [{}], hasProxy: false, ...cluster }, without);
const leftOut = (...given: Parameters<typeof choose>) =>
  workloadParts.filter((part) => !choose(...given).parts.includes(part));

test('a cluster gets the kinds that its release and all its brokers accept', () => {
  assert.deepEqual(leftOut({}), []);
  assert.match(
    workloadChoiceNotes(choose({ brokers: [{ messageDelayLevel: '5s' }] }))[1]!,
    /delayed.*messageDelayLevel=5s/,
  );
  assert.deepEqual(leftOut({ release: 'old' }, ['batch']), ['batch', 'timer', 'pop', 'typed-topics']);
  assert.deepEqual(leftOut({ brokers: [{}, { timerWheelEnable: 'false' }] }), ['timer', 'pop']);
  assert.deepEqual(leftOut({ brokers: [{ rejectTransactionMessage: true, messageDelayLevel: '1h' }] }), [
    'delayed',
    'transactional',
  ]);
});

test('a release that loses typed topics gets them only behind a Proxy, and a note either way', () => {
  for (const hasProxy of [false, true]) {
    const choice = choose({ versions: ['5.3.1', '5.3.3'], hasProxy });
    assert.equal(choice.parts.includes('typed-topics'), hasProxy);
    assert.match(workloadChoiceNotes(choice)[1]!, /topics-with-attributes-vanish-from-slaves/);
  }
  assert.equal(workloadChoiceNotes(choose({ versions: ['5.3.3'] }, ['typed-topics'])).length, 1);
});
