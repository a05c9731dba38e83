import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choiceDoubts, choiceRows, measuredOutcome } from './choice-text.ts';
import { advisedChoices } from './choices.ts';
import { type ConfigurationName, methods } from './configurations.ts';
import { isSafer } from './figures.ts';
import { noLoss, partitions } from './records.fixture.ts';
import type { EventRecord } from './records.ts';

const skipping = { lost: { ...noLoss, skipped: 3 } };
const losingRetries = { lost: { ...noLoss, retry: 1 } };
const firstRow = (all: readonly EventRecord[]) => choiceRows(advisedChoices(all))[1]!.join(' | ');

test('six differing events change the advice, and five cannot separate two choices', () => {
  const after = (count: number) =>
    advisedChoices([...partitions('three-min-2', count, skipping), ...partitions('dledger', 30)]);
  assert.deepEqual(
    [5, 6].map((count) => after(count)[1]!.advised.id),
    ['three-min-2', 'dledger'],
  );
  assert.match(choiceDoubts(after(5)).join(' '), /provisional.*cannot separate .*row 2 from "5\.5\.1, DLedger"/);
  assert.doesNotMatch(choiceDoubts(after(6)).join(' '), /row 2/);
});

test('neither a missing nor an unknown result counts as safe', () => {
  const unknown = partitions('pair', 9, { lost: null, recovered: false });
  for (const own of [[], unknown]) assert.equal(isSafer(own, partitions('fixed', 9, skipping)), false);
  assert.match(measuredOutcome('5.5.1', 'pair', unknown), /No recovery in 9\./);
});

test('lost retries decide only if ordinary messages fare no worse', () => {
  const other = partitions('fixed', 20, losingRetries);
  assert.equal(isSafer(partitions('pair', 20), other), true);
  assert.equal(isSafer(partitions('pair', 20).with(0, partitions('pair', 1, skipping)[0]!), other), false);
  assert.equal(isSafer(other, partitions('pair', 20, skipping)), true);
});

test('rare large losses are not safer than frequent small ones, and the table gives their size', () => {
  const rare = [
    ...partitions('dledger', 1, { lost: { ...noLoss, ordinary: 1_500 } }),
    ...partitions('dledger', 30).slice(1),
  ];
  const frequent = partitions('three-min-2', 30, skipping);
  assert.deepEqual([isSafer(rare, frequent), isSafer(frequent, rare)], [false, false]);
  assert.match(
    measuredOutcome('5.5.1', 'dledger', rare),
    /1 of 30 simulated events, 1 with ordinary messages \(up to 1,500\)/,
  );
});

test('the advice says so until two rows have a full sample on real processes', () => {
  const real = (name: ConfigurationName) => partitions(name, 35, { faultModel: methods.namespaces.faultModel });
  const doubtsWith = (all: readonly EventRecord[]) => choiceDoubts(advisedChoices(all)).join(' ');
  assert.match(doubtsWith(real('fixed')), /not yet confirmed on real processes/);
  assert.doesNotMatch(doubtsWith([...real('fixed'), ...real('three-min-2')]), /not yet confirmed/);
});

test('records of other conditions, fault models or builds feed no advice', () => {
  assert.match(firstRow(partitions('fixed', 2, losingRetries)), /Losses in 2 of 2 simulated events, 0 with ordinary/);
  for (const key of ['conditions', 'faultModel', 'setup'])
    assert.match(firstRow(partitions('fixed', 2, { [key]: 'earlier' })), /Losses not measured/);
  assert.match(measuredOutcome('5.5.1', 'pair', partitions('pair-all-patches', 2)), /not measured/);
  assert.match(measuredOutcome('5.3.3', 'three'), /not measured with these settings/);
});

test('the losses of a cluster that was scaled down name its size', () => {
  const outcomeOf = (release: string) => measuredOutcome(release, 'pair', []);
  assert.match(outcomeOf('5.3.3'), /two replicas \(only 200 topics\):/);
  assert.match(outcomeOf('5.5.1'), /two replicas:/);
});

test('only real processes supply an outage, and one that did not end is the longest', () => {
  assert.match(firstRow(partitions('fixed', 2)), /Outage not measured/);
  const { faultModel } = methods.namespaces;
  const real = [20_400, null].flatMap((writes) =>
    partitions('fixed', 1, { faultModel, stopMs: { writes, deliveries: 0, backlog: 0 } }),
  );
  assert.match(firstRow(real), /stopped for 20–∞ s.* 0 of 2 real events/);
});

test("a slave's fault counts for the outage, because it can stop writes for longest", () => {
  const stopMs = { writes: 121_000, deliveries: 0, backlog: 0 };
  const real = partitions('fixed', 1, { faultModel: methods.namespaces.faultModel, event: 'slave-power-loss', stopMs });
  assert.match(firstRow(real), /stopped for 121 s/);
});

test('the finding of an independent trial is in the table', () => {
  const first = advisedChoices([])[0]!;
  const tried = [{ ...first, advised: { ...first.advised, trial: { en: 'A full disk lost timers.', zh: '' } } }];
  assert.match(choiceRows(tried)[1]![3]!, /A full disk lost timers\.$/);
  assert.doesNotMatch(choiceDoubts(tried).join(), /independent/);
});
