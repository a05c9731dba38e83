import path from 'node:path';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { writeFiles } from '../../../operate/upgrade/testing/containers.fixture.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { readPlan } from '../plan-file.ts';
import type { UpgradePlan } from '../plan.ts';

async function readAmong(files: Readonly<Record<string, string>>): Promise<UpgradePlan> {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, files);
  return readPlan(path.join(folder.path, 'plan.yaml'));
}

test('a mistyped colon, or a command that needs quotes, is named with its line', async () => {
  const mistakes = {
    'steps:\n  - stop：slaves': /plan\.yaml:2 "stop" is followed by a full-width colon/,
    'steps：\n  - restart: slaves': /plan\.yaml:1 "steps" is followed by a full-width colon/,
    'steps:\n  - stop:slaves': /plan\.yaml:2 The colon after "stop" needs a space/,
    'steps:\n  - run: echo done: {group}': /plan\.yaml:2 .*Put the whole text in quotes/,
    'steps:\n  - { run: echo {group} }': /plan\.yaml:2 .*Put the whole command in quotes/,
    'steps:\n  - run: |\n      stop:now\n  - stpo': /plan\.yaml:4 /,
  };
  for (const [yaml, message] of Object.entries(mistakes))
    await assert.rejects(readAmong({ 'plan.yaml': yaml }), message);
});

test('an included plan is found beside the plan that includes it', async () => {
  const files = { 'plan.yaml': 'steps: [include: parts/a.yaml]', 'parts/a.yaml': 'steps: [include: b.yaml]' };
  const { stages } = await readAmong({ ...files, 'parts/b.yaml': 'steps: [restart: slaves]' });
  assert.deepEqual(
    stages.flatMap(({ steps }) => steps.map((step) => step.do.verb)),
    ['stop', 'start'],
  );
  await assert.rejects(readAmong(files), /a\.yaml:1 Cannot read .*parts\/b\.yaml/);
});

test('more than 2,000 steps are refused, whether they are written or included', async () => {
  const planOf = (count: number, step: string) => `steps:\n${`  - ${step}\n`.repeat(count)}`;
  await readAmong({ 'plan.yaml': planOf(1000, 'restart: slaves') });
  await assert.rejects(
    readAmong({ 'plan.yaml': planOf(1001, 'restart: slaves') }),
    /plan\.yaml:1002 .*more than 2,000 steps/,
  );
  const nested = Array.from({ length: 9 }, (_, i) => [
    i === 0 ? 'plan.yaml' : `${i}.yaml`,
    planOf(10, `include: ${i + 1}.yaml`),
  ]);
  await assert.rejects(
    readAmong({ ...Object.fromEntries(nested), '9.yaml': planOf(1, 'stop: slaves') }),
    /more than 2,000 steps/,
  );
});
