import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { satisfies } from 'semver';
import { onlyInFullRun } from '../../../../../reference-impl/base/full-run.fixture.ts';
import { SetupError } from '../../../../base/errors.ts';
import { planNames, readPlan, type UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { siteFor } from '../../follow/simulation/sites.fixture.ts';
import { imageKeyOf } from '../../platforms/images.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import { casesFolder, runbookFor } from '../../testing/cases.fixture.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { instructionText } from '../instruction-text.ts';
import type { Runbook } from '../runbook.ts';

const releases = ['4.9.7', '5.1.0', '5.1.4', '5.3.1', '5.3.3', '5.5.1'];

const withoutCommand = ({ steps }: Runbook) =>
  steps
    .flatMap(({ before, after, rollbackBefore, rollbackAfter, rollbackTasks = [] }) =>
      [
        before,
        after,
        rollbackBefore,
        rollbackAfter,
        ...rollbackTasks.flatMap((task) => [task.before, task.after]),
      ].flat(),
    )
    .filter(({ printsResult }) => !printsResult);

/** Null if the plan does not fit the site, with or without controllers. The image of each container is given. */
async function fitted(plan: UpgradePlan, site: string) {
  const from = releases.find((release) => satisfies(release, plan.from));
  const to = releases.findLast((release) => satisfies(release, plan.to));
  const needsControllers = plan.start.controller !== 'none' && plan.start.roles !== 'elected';
  const paths = needsControllers ? [site, 'new-controllers'] : [site];
  try {
    const workloads = sampleServers([site], { base: casesFolder }).flatMap(
      ({ container }) => container?.workload ?? [],
    );
    const images = Object.fromEntries(workloads.map((workload) => [imageKeyOf(workload), `example.com/mq:${to}`]));
    return await runbookFor({ paths, plan: plan.name, from, to, images });
  } catch (thrown) {
    if (thrown instanceof SetupError) return null;
    throw thrown;
  }
}

test('every check of every built-in plan has a command on a site that is made for it', onlyInFullRun, async () => {
  for (const plan of planNames()) {
    const { printed } = await siteFor(plan, { groups: 2, replicas: 2 });
    assert.deepEqual(withoutCommand(printed()), [], plan);
  }
});

test(
  'on every platform, a check lacks a command only if an open decision asks for what it needs',
  onlyInFullRun,
  async () => {
    const lacking = new Set<string>();
    let runbooks = 0;
    for (const plan of planNames().map(readPlan))
      for (const site of readdirSync(casesFolder)) {
        const { runbook, files } = (await fitted(plan, site)) ?? {};
        if (runbook === undefined || files === undefined) continue;
        runbooks++;
        const open = files.members.flatMap((member) => platformOfMember(member)?.unread ?? []);
        const asked = open.filter(({ question }) => runbook.decisions.some((decision) => decision.includes(question)));
        const isStartUnknown = asked.some(({ name }) => name === 'container-start');
        for (const { name, commands } of withoutCommand(runbook)) {
          const text = instructionText({ host: null, parts: commands }).replaceAll(String.raw`'\''`, "'");
          const isAsked = asked.some(({ placeholder, lookup }) => !lookup && placeholder && text.includes(placeholder));
          if (!isAsked && !(isStartUnknown && name === 'stopped')) lacking.add(`${site}, ${plan.name}: ${name}`);
        }
      }
    assert.deepEqual([...lacking], []);
    assert.ok(runbooks > 150, `only ${runbooks} runbooks`);
  },
);
