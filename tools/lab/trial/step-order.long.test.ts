import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WorkloadCheck } from '../assertions/messages/workload-check.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { startPair } from './pair.fixture.ts';

for (const isWorkloadFirst of [true, false])
  test(`both kinds of traffic send a burst at a fault, if the workload starts ${isWorkloadFirst ? 'first' : 'last'}`, async (t) => {
    const { trial } = await startPair(t);
    await awaitGroupOnline(trial);
    const starts = [() => trial.with(WorkloadCheck).start(['timer', 'pop']), () => trial.startTraffic()];
    for (const start of isWorkloadFirst ? starts : starts.toReversed()) await start();
    const bursts = [t.mock.method(trial.with(WorkloadCheck).workload, 'burst'), t.mock.method(trial.traffic, 'burst')];
    const [slave] = await trial.slaves();
    await trial.cluster.hit(slave!, 'killed');
    assert.deepEqual(
      bursts.map(({ mock }) => mock.callCount()),
      [1, 1],
    );
  });
