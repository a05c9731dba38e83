// The checks between two measured failovers, on a cluster that each test damages on purpose.
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { open } from 'node:fs/promises';
import path from 'node:path';
import { type TestContext, test } from 'node:test';
import { ConditionFailure, failureDetails, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { OutageMeter, outageObservationName } from '../../assertions/messages/outage-meter.ts';
import { WorkloadCheck } from '../../assertions/messages/workload-check.ts';
import { assertReplicasAgree } from '../../assertions/replication/replica-comparison.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { startPair } from '../../trial/pair.fixture.ts';
import { topic } from '../../trial/trial.ts';
import { lostTopicsObservationName, measureOutageOnTimeout } from './failover-check.ts';
import { injectFault } from './faults.ts';
import { recoverGroup } from './heal-everything.ts';
import { assertLogsConverge } from '../../assertions/replication/replica-logs.ts';
import { judgeHistory } from '../../judge/judge.ts';
import { readHistory } from '../../run/history-file.ts';
import { UnreplicatedWrites } from './unreplicated-writes.ts';

const queueEntryBytes = 20;

async function measuredPair(t: TestContext, { slaveReadEnable = true } = {}) {
  const { trial, observed } = await startPair(t, { slaveReadEnable });
  await awaitGroupOnline(trial);
  await trial.with(OutageMeter).startTraffic();
  await trial.with(WorkloadCheck).start([]);
  return { trial, observed, slave: (await trial.slaves())[0]! };
}

test('a damaged queue of the producers that measure outages is found without an election', async (t) => {
  const { trial, slave } = await measuredPair(t);
  const queues = () => trial.operator.topicStats(trial.cluster.addressOf(slave), topic);
  await until(
    'each queue has three messages',
    queues,
    (all) => all.every(({ maxOffset }) => maxOffset >= 3),
    trial.within('switch'),
  );
  await assertReplicasAgree(trial, 'nothing');

  await injectFault(trial, slave, 'terminated');
  const store = String(trial.cluster.configOf(slave).storePathRootDir);
  await using queue = await open(globSync(path.join(store, 'consumequeue', topic, '0/*')).sort()[0]!, 'r+');
  const { buffer: firstEntry } = await queue.read(Buffer.alloc(queueEntryBytes));
  await queue.write(firstEntry, 0, queueEntryBytes, queueEntryBytes);
  await recoverGroup(trial);

  const { violations } = await assertReplicasAgree(trial, 'damage').then(
    () => assert.fail('no difference'),
    failureDetails,
  );
  assert.deepEqual(
    violations?.map(({ check, id, fields }) => [check, id, fields]),
    [['replica-queues', 'gap', { after: 'damage', process: slave.name, topics: topic }]],
  );
  const { findings } = judgeHistory(readHistory(trial.options.evidenceFolder));
  assert.deepEqual(
    findings.map(({ violation }) => violation.id),
    ['gap'],
  );
});

test('a slave that serves no messages is a mistake of the scenario, not a failure of the server', async (t) => {
  const { trial } = await measuredPair(t, { slaveReadEnable: false });
  await assert.rejects(assertReplicasAgree(trial, 'nothing'), ScenarioError);
});

test('after a timeout, the outage is measured and a lost topic is reported instead', async (t) => {
  const { trial, observed, slave } = await measuredPair(t);
  const timeout = new ConditionFailure('The group did not recover.', { kind: 'timeout' });
  await injectFault(trial, slave, 'terminated');
  await assert.rejects(measureOutageOnTimeout(trial, Promise.reject(timeout)), (thrown) => thrown === timeout);
  assert.ok(observed.has(outageObservationName));
  assert.equal(observed.get(lostTopicsObservationName), 0);

  const { workload } = trial.with(WorkloadCheck);
  // A send would create the topic again.
  await workload.pause();
  await trial.operator.deleteTopic((await trial.listedMaster()).address, workload.topics[0]!);
  await assert.rejects(
    measureOutageOnTimeout(trial, Promise.reject(timeout)),
    (thrown) => failureDetails(thrown).violations?.[0]?.check === 'replica-topics',
  );
  assert.equal(observed.get(lostTopicsObservationName), 1);
});

test('a wait for writes after a comparison has stopped the producers is a mistake of the scenario', async (t) => {
  const { trial } = await startPair(t, {});
  await awaitGroupOnline(trial);
  await trial.with(OutageMeter).startTraffic();
  await assertLogsConverge(trial);
  await assert.rejects(trial.with(UnreplicatedWrites).grow(1024), ScenarioError);
});
