import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readProfile } from '../../../../lab/settings/profile.ts';
import { until } from '../../../../base/waiting/until.ts';
import { awaitCondition } from '../../../../lab/upgrade/conditions/await-condition.ts';
import { composeToControllerMode } from './samples.fixture.ts';
import { executeUpgrade } from './execution.fixture.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { command } from '../../../../lab/upgrade/instructions/instruction.ts';

test("the runbook's rollback works after a failover, and allows a second upgrade, without message loss", async () => {
  const profile = readProfile('compressed');
  const deadline = { deadlineMs: profile.deadlines.switch };
  const group = 'broker-a';
  const { lost, violations, skipped, text } = await executeUpgrade({
    ...composeToControllerMode,
    async work(operator, { site, standIn }) {
      const isLast = ({ verb, servers }: StepsFile['steps'][number]) =>
        verb === 'start' && servers.includes('broker-a-s');
      const steps = operator.steps.slice(0, operator.steps.findLastIndex(isLast) + 1);
      await operator.forward(steps);
      const master = standIn.processes.find(({ member }) => member.name === 'mq1-broker')!;
      await master.kill();
      const isAnother = (now: unknown) => now !== master.member;
      await until('another broker is master', () => site.servingMaster(group), isAnother, deadline);
      await standIn.run(
        command('mq1', ['docker', 'compose', 'up', '-d', '--no-deps', 'broker'], { beside: 'mq1/docker-compose.yml' }),
      );
      await awaitCondition('in the SyncStateSet', site, [group], profile);
      await operator.rollBack();
      // The preparation fails on a file of controller mode, and the first step of the group on its record.
      await operator.forward(steps);
    },
  });
  assert.deepEqual({ lost, violations, skipped }, { lost: [], violations: [], skipped: 0 }, text);
});
