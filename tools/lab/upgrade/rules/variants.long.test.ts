// Deletes each step of the guide's upgrade paths, and swaps it with the next. The run alone decides whether a variant
// does harm: by its steps, its messages, and whether the cluster ends upgraded and able to fail over.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import pMap from 'p-map';
import { parse, stringify } from 'yaml';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { until } from '../../../base/waiting/until.ts';
import { prepareTargets } from '../../cluster/prepare-targets.ts';
import { temporaryFolder } from '../../machine/folders.ts';
import { readProfile } from '../../settings/profile.ts';
import { parseTargets } from '../../targets/targets.ts';
import type { SiteShape } from '../scenarios/cluster-site.ts';
import { type Site, isRunning, processOf } from '../site.ts';
import { isSynchronous } from '../script/synchronous-replication.ts';
import { warningsOf } from './order-rule.ts';
import { PlanSteps } from '../scenarios/plan-steps.ts';
import { Run } from '../../runner/run.ts';

const targets = parseTargets('reference', null);
await prepareTargets(targets.all);
const profile = readProfile('compressed');

const paths = {
  'nameservers-one-by-one': { namesrvs: 2, controllers: 0, groups: 1, replicas: 2 },
  'master-slave-aligned': { namesrvs: 1, controllers: 1, groups: 1, replicas: 2 },
  'dledger-emptied': { namesrvs: 1, controllers: 1, groups: 1, replicas: 3 },
};

function variantsOf(name: string): { readonly title: string; readonly yaml: string }[] {
  const plan = parse(readFileSync(path.join(projectRoot, `matrix/plans/${name}.yaml`), 'utf8')) as {
    steps: [{ steps: { onlyOn?: string }[] }];
  };
  const steps = plan.steps[0].steps.filter(({ onlyOn }) => onlyOn !== '5.x');
  const variant = (title: string, changedSteps: typeof steps) => ({
    title,
    yaml: stringify({ ...plan, steps: [{ ...plan.steps[0], steps: changedSteps }] }),
  });
  return [
    variant('unchanged', steps),
    ...steps.map((_, i) => variant(`without ${i + 1}`, steps.toSpliced(i, 1))),
    ...steps.slice(1).map((next, i) => variant(`${i + 2} before ${i + 1}`, steps.toSpliced(i, 2, next, steps[i]!))),
  ];
}

const failureOf = (work: () => Promise<void>) => work().then(() => null, errorText);

async function outcomeOf(yaml: string, shape: SiteShape) {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'variant.yaml');
  writeFileSync(plan, yaml);
  const lab = { targets, profile, seed: 1, evidenceFolder: path.join(folder.path, 'evidence'), observe() {} };
  await using started = await Run.start(await PlanSteps.setup({ ...lab, plan, shape, provokes: true }, false));
  const trial = started.subject;
  await until('a broker has accepted a retry', () => trial.load.acceptedRetries, Boolean, { deadlineMs: 60_000 });
  const wasSynchronous = isGroupSynchronous(trial.site);
  const processes = new Map(trial.site.members.map((member) => [member, processOf(member).pid]));
  const failure = await failureOf(async () => {
    await trial.run();
    trial.assertEveryStepHeld();
    await trial.audit();
    const { lost, violations, skipped, text } = await trial.load.checkMessages(true);
    assert.equal(lost.length + violations.length + skipped, 0, text);
  });
  const assertGoal = async () => {
    for (const member of shape.controllers === 0 ? trial.site.namesrvs : trial.site.brokers) {
      const hasRestarted = isRunning(member) && processOf(member).pid !== processes.get(member);
      const last = trial.runner.script.findLast(
        ({ action, members }) => members.includes(member) && /^(start|upgrade)$/.test(action.verb),
      );
      assert.ok(
        hasRestarted && member.prepared.target === targets.new && last?.action.verb === 'start',
        `${member.name} is not upgraded`,
      );
    }
    assert.ok(!wasSynchronous || isGroupSynchronous(trial.site), 'the group has become asynchronous');
    if (shape.controllers > 0) await trial.assertFailoverWorks();
  };
  const rules = warningsOf(trial.runner.script).map(({ rule }) => rule);
  return { rules, passes: rules.length === 0 && failure === null, harm: failure ?? (await failureOf(assertGoal)) };
}

const isGroupSynchronous = ({ brokers }: Site) =>
  isSynchronous({ replicas: brokers.map(({ prepared }) => prepared.config), target: brokers[0]!.prepared.target });

for (const [name, shape] of Object.entries(paths))
  test(`no harmful variant of ${name} passes, and the dry run warns of nine in ten`, async (t) => {
    const outcomes = await pMap(
      variantsOf(name),
      async ({ title, yaml }) => ({ title, ...(await outcomeOf(yaml, shape)) }),
      { concurrency: 4 },
    );
    for (const { title, rules, harm } of outcomes)
      t.diagnostic(`${title}: [${rules.join(' ')}] ${harm?.split('\n')[0] ?? 'no harm'}`);
    const harmful = outcomes.filter(({ harm }) => harm !== null);
    assert.deepEqual(outcomes[0], { title: 'unchanged', rules: [], passes: true, harm: null });
    assert.deepEqual(
      harmful.filter(({ passes }) => passes),
      [],
    );
    assert.ok(harmful.filter(({ rules }) => rules.length > 0).length >= Math.max(1, 0.9 * harmful.length));
  });
