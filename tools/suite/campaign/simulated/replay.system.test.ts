import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeHistory } from '../../../lab/judge/judge.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { buildSimulator } from '../../../lab/host/simulated/build.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { writeEvidence } from './evidence.ts';
import { SimulationRunner } from './runner.ts';
import { pairWith } from './schedule.fixture.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

test('seeds replay on Apache RocketMQ, in a new JVM and after others, and leave a history for the judge', {
  skip: await skipWithoutSimulator(),
}, async (t) => {
  await using runner = new SimulationRunner({
    build: await buildSimulator(parseOneTarget('apache:5.3.3')),
    issues: [],
    stop: t.signal,
  });
  const runs = [];
  for (const seed of [1, 2, 1, 2]) {
    const { run, verdict, cause, error } = await runner.run({ ...pairWith(['a slave', 'killed'], 1_000), seed });
    assert.equal(verdict, 'pass', cause?.text ?? error);
    assert.equal(run!.unchecked, 0);
    runs.push(run!);
  }
  const digests = runs.map(({ digest }) => digest);
  assert.deepEqual(digests.slice(2), digests.slice(0, 2));
  assert.notEqual(digests[0], digests[1]);

  await using folder = await temporaryFolder();
  writeEvidence(folder.path, runs.at(-1)!, { replay: String, confirm: String });
  const { acknowledged, found, deleted } = judgeHistory(readHistory(folder.path), auditChecks).account;
  assert.ok(found > 50);
  assert.equal(found + deleted, acknowledged);
});
