import assert from 'node:assert/strict';
import { plainStepsFile } from './plain-steps.fixture.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { startCommand } from '../../../base/command.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan, withAcceptedIssues } from '../../../lab/upgrade/plan-file.ts';
import { planForServers } from '../testing/planned.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { type StepsFile, stepsFileName } from '../runbook/steps-file.ts';
import { type Machines, createMachines, startAll } from '../testing/stand-ins/machines.fixture.ts';
import { onDistributions } from '../testing/stand-ins/samples.fixture.ts';
import { copySamples, deadlineMs, startFollow, withLocalAddresses } from './followed.fixture.ts';
import { execute } from '../testing/stand-ins/operator.fixture.ts';
import { manualWorkPart } from '../../../lab/upgrade/instructions/instruction.ts';

const profile = readProfile('compressed');

interface Upgrade {
  readonly sample: string;
  readonly plan: string;
  readonly from: string;
}

/** Prepares one broker group of a sample configuration to run locally, and builds the runbook for its upgrade. */
async function running({ sample, plan, from }: Upgrade, scratch: string) {
  const folder = path.join(scratch, 'user');
  copySamples(`${sample}/{namesrv,controller,broker-a}-*.conf`, folder);
  const old = parseOneTarget(from);
  const next = parseOneTarget('reference:new');
  const staysOpen = withAcceptedIssues(readPlan(plan), () => true);
  const { script } = await planForServers(sampleServers(['.'], { base: folder }), staysOpen, next, old);
  const { setUp } = onDistributions(folder, { old: old.rocketmq!, new: next.rocketmq! });
  const machines = await createMachines({ folder, setUp, profile, scratch: path.join(scratch, 'lab') });
  const steps = plainStepsFile({ plan: readPlan(plan), from: old, to: next }, script);
  return { machines, runbook: withLocalAddresses(steps, machines) };
}

async function doStep(machines: Machines, { verb, hand }: StepsFile['steps'][number]): Promise<void> {
  if (verb === 'upgrade')
    await execute(
      hand.map(({ host }) => ({ host, parts: [manualWorkPart('install', '')] })),
      machines,
    );
  await execute(hand, machines);
}

test('follow tracks a complete upgrade, across its own restart and a master crash', async () => {
  await using temporary = await temporaryFolder();
  const upgrade = { sample: 'production', plan: 'elected-roles', from: 'reference:new' };
  const { machines, runbook } = await running(upgrade, temporary.path);
  await using _ = machines;
  await startAll(machines, profile);
  const slaveFirst = runbook.steps.findIndex(({ servers }) => servers.includes('broker-a-1'));
  const turnOf = (number: number) => new RegExp(`^Step ${number} (?:of|is done)`, 'm');

  const first = startFollow(machines, runbook);
  for (const step of runbook.steps.slice(0, slaveFirst)) {
    await first.says(turnOf(step.number));
    await doStep(machines, step);
  }
  await first.says(turnOf(slaveFirst + 1));
  const reached = await first.end();
  assert.deepEqual([reached.done, reached.events], [slaveFirst, []], first.lines.join('\n'));

  const again = startFollow(machines, runbook, reached);
  await again.says(turnOf(slaveFirst + 1));
  await machines.standIn.processes.find(({ member }) => member.name === 'broker-a-0')!.kill();
  await again.says(/^broker-a-0 is not running.* master of broker-a\. .*Before you continue: start it again/m);
  await doStep(
    machines,
    runbook.steps.find(({ verb, servers }) => verb === 'start' && servers.includes('broker-a-0'))!,
  );
  await again.says(/^broker-a-1 is now the master, unlike in the rehearsal/m);
  // The slave's stop was offered before the crash, and has to be offered again.
  again.lines.splice(
    0,
    again.lines.findIndex((line) => line.includes('unlike in the rehearsal')),
  );
  const masterFirst = runbook.steps.findIndex(({ verb, servers }) => verb === 'stop' && servers.includes('broker-a-0'));
  for (const step of [...runbook.steps.slice(masterFirst), ...runbook.steps.slice(slaveFirst, masterFirst)]) {
    await again.says(turnOf(step.number));
    await doStep(machines, step);
  }
  await until(
    'all steps are done',
    () => again.over,
    ({ done }) => done === runbook.steps.length,
    { deadlineMs },
  );
  const { events } = await again.end();
  assert.equal(events.length, 1, again.lines.join('\n'));
});

test('follow detects a skipped installation step, and prints plain lines to a pipe', async () => {
  await using temporary = await temporaryFolder();
  const upgrade = { sample: 'production-4.9', plan: 'fixed-roles', from: 'reference:old' };
  const { machines, runbook } = await running(upgrade, temporary.path);
  await using _ = machines;
  await startAll(machines, profile);
  const [stop, , start] = runbook.steps;
  const following = startFollow(machines, runbook);
  await following.says(/^Step 1 of /m);
  await doStep(machines, stop!);
  await following.says(/^Step 3 of /m);
  await doStep(machines, start!);
  await following.says(/^namesrv-1 runs 4\.9\.7, not 5\.3\.3: step 2 was skipped or rolled back\./m);
  assert.equal((await following.end()).done, 0);

  writeFileSync(path.join(temporary.path, stepsFileName), JSON.stringify(runbook));
  const args = ['tools/cli/follow.ts', temporary.path, '--live', machines.site.namesrvs[0]!.address];
  const run = startCommand(args, { expectsInconclusive: true });
  let seen = '';
  run.stdout.on('data', (text) => {
    // Only once: a second signal could arrive while the process exits, and would replace its exit code.
    if (seen.includes('Step 1 of')) return;
    seen += String(text);
    if (seen.includes('Step 1 of')) run.kill('SIGINT');
  });
  const { exitCode, stdout } = await run;
  assert.match(
    stdout,
    /^\d\d:\d\d:\d\d Step 1 of \d+, Upgrade each NameServer:\n +On mq-ns-1\.example\.com, [^]*\nResult: 0 of \d+ steps are done\./m,
  );
  assert.equal(exitCode, 2);
  assert.match(
    readFileSync(path.join(temporary.path, 'record.md'), 'utf8'),
    /0 of \d+ steps are done\.[^]*^\| Step \| Host /m,
  );
});
