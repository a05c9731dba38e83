import assert from 'node:assert/strict';
import { test } from 'node:test';
import { executeAndRollBack, executeUpgrade } from './execution.fixture.ts';
import { without, withoutLines } from './misprints.fixture.ts';
import type { Misprint } from './operator.fixture.ts';
import { withCompose, withDistributions, withSystemd } from './samples.fixture.ts';

test('a rollback that omits the volume mounts is detected before the broker starts without its identity', async () => {
  const executed = executeUpgrade({
    ...withCompose,
    misprint: withoutLines(/rocketmq-4\.9\.\d/),
    async work(operator) {
      const lastStepOf = (wanted: string) => operator.steps.findLastIndex(({ verb }) => verb === wanted);
      await operator.forward(operator.steps.slice(lastStepOf('stop'), lastStepOf('start') + 1));
      await operator.rollBack();
    },
  });
  await assert.rejects(executed, /Rollback of step \d+: mq2-broker would come back .* brokerName broker-a instead of/);
});

const withoutSwitch: Misprint = (part) => (part.kind === 'manual' && part.task === 'use new release' ? [] : [part]);

for (const [what, sample, misprint] of [
  ['the start command is not switched', withDistributions, withoutSwitch],
  ['systemd does not reload its unit', withSystemd, without('daemon-reload')],
] as const)
  test(`a server that restarts on the old release is detected when ${what}`, async () => {
    const executed = executeAndRollBack({ ...sample, misprint }, { steps: 3, processes: [] });
    await assert.rejects(executed, /Step 3: \S+ runs on 4\.9\.7 instead of 5\.3\.3\./);
  });

const moved = { key: 'storePathRootDir', from: null, to: '/elsewhere' };
const movingStore: Misprint = (part) => [
  part.kind === 'settings' ? { ...part, changes: [...part.changes, moved] } : part,
];

for (const [cause, sample] of [
  ['the usual start command', withDistributions],
  ['a crash', withSystemd],
] as const)
  test(`a setting that moves the store is detected before ${cause} would apply it`, async () => {
    const executed = executeAndRollBack({ ...sample, misprint: movingStore });
    await assert.rejects(executed, new RegExp(`Step \\d+: \\S+ would come back after ${cause} without its store`));
  });
