import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withCompose, withDistributions, withKubernetes, withOperator, withSystemd } from './samples.fixture.ts';
import { executeAndRollBack, executeUpgrade } from './execution.fixture.ts';
import type { InstructionPart } from '../../../../lab/upgrade/instructions/instruction.ts';

const without = (argument: string) => (part: InstructionPart) =>
  part.kind === 'command' && part.argv.includes(argument) ? [] : [part];
const withoutLines = (pattern: RegExp) => (part: InstructionPart) => [
  part.kind === 'edit' ? { ...part, lines: part.lines.filter(({ after }) => !pattern.test(after)) } : part,
];

test('a rollback that omits the volume mounts is detected, because the broker loses its identity', async () => {
  const executed = executeUpgrade({
    ...withCompose,
    misprint: withoutLines(/rocketmq-4\.9\.\d/),
    async work(operator) {
      const ofLastMaster = operator.steps.slice(-3);
      await operator.forward(ofLastMaster);
      await operator.rollBack(ofLastMaster);
    },
  });
  await assert.rejects(executed, /^Error: Rollback of step 22: .* lists no running master of broker-b/);
});

/**
 * Each row: a description, the sample deployment, the runbook mutation, and the first process that the runbook
 * upgrades.
 */
const omissions = [
  [
    'the start command is not switched',
    withDistributions,
    (part: InstructionPart) => (part.kind === 'manual' && part.task === 'use new release' ? [] : [part]),
    'namesrv-1',
  ],
  ['systemd does not reload its unit', withSystemd, without('daemon-reload'), '10.0.0.11-rocketmq-namesrv'],
  ['the manifest keeps its image', withKubernetes, withoutLines(/image:/), 'namesrv-0'],
] as const;

for (const [what, sample, misprint, name] of omissions)
  test(`a server that restarts on the old release is detected when ${what}`, async () => {
    const executed = executeAndRollBack({ ...sample, misprint }, { steps: 3, processes: [name] });
    await assert.rejects(executed, new RegExp(`${name} still runs the old release`));
  });

test('a kubectl command that omits the namespace is detected', async () => {
  const misprint = (part: InstructionPart) => [
    part.kind === 'command' && part.argv.includes('delete') ? { ...part, argv: part.argv.toSpliced(1, 2) } : part,
  ];
  const executed = executeAndRollBack({ ...withKubernetes, misprint }, { steps: 1, processes: [] });
  await assert.rejects(executed, /^Error: Step 1: Error from server \(NotFound\): pods "namesrv-0" not found/);
});

test("a runbook that leaves the operator's allowRestart enabled is detected", async () => {
  const executed = executeAndRollBack(
    { ...withOperator, misprint: withoutLines(/allowRestart/) },
    { steps: 1, processes: [] },
  );
  await assert.rejects(executed, /^Error: Step 1: The operator restarts every broker/);
});
