import assert from 'node:assert/strict';
import { test } from 'node:test';
import { measurementMethods } from './configurations.ts';
import { outageDurationRange } from './figures.ts';
import { describeMeasuredLosses } from './outcome-text.ts';
import { noLoss, partitions } from './records.fixture.ts';
import type { EventRecord } from './records.ts';

const ofFixedRoles = (all: readonly EventRecord[]) => describeMeasuredLosses('5.5.1', 'fixed', all);

test('neither a missing nor an unknown result counts as safe', () => {
  const unknown = partitions('pair', 9, { lost: null, recovered: false });
  assert.match(describeMeasuredLosses('5.5.1', 'pair', unknown), /No recovery in 9\./);
  assert.match(describeMeasuredLosses('5.5.1', 'pair', []), /losses not measured/);
});

test('a rare loss is given with its size', () => {
  const rare = [
    ...partitions('dledger', 1, { lost: { ...noLoss, ordinary: 1_500 } }),
    ...partitions('dledger', 30).slice(1),
  ];
  assert.match(
    describeMeasuredLosses('5.5.1', 'dledger', rare),
    /1 of 30 simulated events, 1 with ordinary messages \(up to 1,500\)/,
  );
});

test('records of other conditions, fault models or builds are left out', () => {
  const losingRetries = partitions('fixed', 2, { lost: { ...noLoss, retry: 1 } });
  assert.match(ofFixedRoles(losingRetries), /losses in 2 of 2 simulated events, 0 with ordinary/);
  for (const key of ['conditions', 'faultModel', 'setup'])
    assert.match(ofFixedRoles(partitions('fixed', 2, { [key]: 'earlier' })), /losses not measured/);
  assert.match(describeMeasuredLosses('5.5.1', 'pair', partitions('pair-all-patches', 2)), /not measured/);
  assert.match(describeMeasuredLosses('5.3.3', 'three'), /not measured with these settings/);
});

test('the losses with fixed roles name the role without which inSyncReplicas has no effect', () => {
  assert.match(ofFixedRoles([]), /SYNC_MASTER with inSyncReplicas = 2/);
});

test('the losses of a cluster that was scaled down name its size', () => {
  const outcomeOf = (release: string) => describeMeasuredLosses(release, 'pair', []);
  assert.match(outcomeOf('5.3.3'), /two replicas \(only 200 topics\):/);
  assert.match(outcomeOf('5.5.1'), /two replicas:/);
});

test('real events are counted apart, and an outage that did not end is the longest', () => {
  const { faultModel } = measurementMethods.namespaces;
  const real = [20_400, null].flatMap((writes) =>
    partitions('fixed', 1, { faultModel, stopMs: { writes, deliveries: 0, backlog: 0 } }),
  );
  assert.match(ofFixedRoles(real), / 0 of 2 real events/);
  assert.equal(outageDurationRange(real, 'writes'), '20–∞');
});
