import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import type { InstructionPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { casesFolder, commandsAmong, editsAmong, runbookForFiles } from '../testing/cases.fixture.ts';

const manifest = readFileSync(path.join(casesFolder, 'elected-pods-minimum-two/rocketmq.yaml'), 'utf8');
const withStrategy = (strategy: string) =>
  runbookForFiles(
    { 'mq.yaml': manifest.replaceAll('{type: RollingUpdate}', strategy) },
    { plan: 'elected-roles', from: '5.1.4', to: '5.5.1' },
  );
const actionsIn = (parts: readonly InstructionPart[]) =>
  parts.flatMap((part) => [
    ...editsAmong([part]).map((line) => line.replace(/^\S+ /, '')),
    ...commandsAmong([part]).map((line) => line.split(' ')[3]),
  ]);

test('a StatefulSet gets its new image in the step that deletes a pod, and not in the preparation', async () => {
  const { preparation, partsOf, rollbackOf, runbook } = await withStrategy('{type: RollingUpdate}');
  assert.doesNotMatch([...editsAmong(preparation), ...commandsAmong(preparation)].join('\n'), /image: | apply /);
  const restart = ['apply', 'label', 'delete', 'exec', 'wait'];
  assert.deepEqual(actionsIn(partsOf('stop', 'broker-a-1')), ['image: apache/rocketmq:5.5.1', ...restart]);
  assert.deepEqual(actionsIn(rollbackOf('start', 'broker-a-1')), ['image: apache/rocketmq:5.1.4', ...restart]);
  assert.match(runbook.decisions.join('\n'), /unplanned restart of broker-a-0\? From the switch of broker-a-1 on/);
});

test('a rolling update strategy in the manifest is edited, so that applying it restarts no pod', async () => {
  const rolling = await withStrategy('{type: RollingUpdate}');
  assert.deepEqual(
    editsAmong(rolling.preparation),
    [46, 77, 116].map((line) => `mq.yaml:${line} updateStrategy: {type: OnDelete}`),
  );
  assert.equal(editsAmong(rolling.runbook.cleanup.flatMap(({ parts }) => parts)).length, 3);
  const partitioned = await withStrategy('{type: RollingUpdate, rollingUpdate: {partition: 0}}');
  assert.match(
    JSON.stringify(partitioned.preparation),
    /In mq\.yaml:116, replace the whole updateStrategy of broker-a/,
  );
  assert.deepEqual((await withStrategy('{type: OnDelete}')).runbook.cleanup, []);
});
