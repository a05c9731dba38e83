import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withCompose, withDistributions, withKubernetes, withOperator, withSystemd } from './samples.fixture.ts';
import { executeAndRollBack, executeUpgrade } from './execution.fixture.ts';
import type { Part } from '../../../../lab/upgrade/instruction.ts';

/** Leaves out the commands that have this argument. */
const without = (argument: string) => (part: Part) =>
  part.kind === 'command' && part.argv.includes(argument) ? [] : [part];
/** Leaves out the changed lines that match. */
const withoutLines = (pattern: RegExp) => (part: Part) => [
  part.kind === 'edit' ? { ...part, lines: part.lines.filter(({ after }) => !pattern.test(after)) } : part,
];

test('a rollback without the mounts is detected: the broker becomes another one', async () => {
  const executed = executeUpgrade({
    ...withCompose,
    misprint: withoutLines(/rocketmq-4\.9\.\d/),
    async work(operator) {
      const ofLastMaster = operator.steps.slice(-3);
      await operator.forward(ofLastMaster);
      await operator.back(ofLastMaster);
    },
  });
  await assert.rejects(executed, /^Error: Rollback of step 22: .* lists no running master of broker-b/);
});

/** What is left out of a runbook, and the first process that its steps are about. */
const omissions = [
  [
    'the start command is not switched',
    withDistributions,
    (part: Part) => (part.kind === 'manual' && part.task === 'use new release' ? [] : [part]),
    'namesrv-1',
  ],
  ['systemd does not reload its unit', withSystemd, without('daemon-reload'), '10.0.0.11-rocketmq-namesrv'],
  ['the manifest keeps its image', withKubernetes, withoutLines(/image:/), 'namesrv-0'],
] as const;

for (const [what, sample, misprint, name] of omissions)
  test(`${what}: the old release that starts again is detected`, async () => {
    const executed = executeAndRollBack({ ...sample, misprint }, { steps: 3, processes: [name] });
    await assert.rejects(executed, new RegExp(`${name} still runs the old release`));
  });

test('a command for pods of another namespace is detected', async () => {
  const misprint = (part: Part) => [
    part.kind === 'command' && part.argv.includes('delete') ? { ...part, argv: part.argv.toSpliced(1, 2) } : part,
  ];
  const executed = executeAndRollBack({ ...withKubernetes, misprint }, { steps: 1, processes: [] });
  await assert.rejects(executed, /^Error: Step 1: Error from server \(NotFound\): pods "namesrv-0" not found/);
});

test('an operator that still restarts brokers is detected', async () => {
  const executed = executeAndRollBack(
    { ...withOperator, misprint: withoutLines(/allowRestart/) },
    { steps: 1, processes: [] },
  );
  await assert.rejects(executed, /^Error: Step 1: The operator restarts every broker/);
});
