import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { PlanAction } from '../../../lab/upgrade/action.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import type { UpgradePlan, PlanStep } from '../../../lab/upgrade/plan.ts';
import type { VerbDefinition } from '../../../lab/upgrade/verbs/verb.ts';
import { verbs } from '../../../lab/upgrade/verbs/verbs.ts';
import { referenceOf } from '../follow/simulation/hazards.fixture.ts';
import { SimulatedRun } from '../follow/simulation/run.fixture.ts';
import { type SimulatedSite, siteFor } from '../follow/simulation/sites.fixture.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';

const prefix = 'copy of ';
const size = { groups: 2, replicas: 2 };
/** Together, these change processes, writes, files, accounts and stores. */
const plans = ['accounts-to-controller-mode', 'master-slave-by-copy', 'dledger-with-its-data', 'add-replica'];

/** Adds a copy of every row to the table of verbs, until it is disposed. */
function copyVerbs(): Disposable {
  const table = verbs as Record<string, VerbDefinition>;
  const names = Object.keys(table);
  for (const name of names) table[prefix + name] = { ...table[name]! };
  return {
    [Symbol.dispose]() {
      for (const name of names) delete table[prefix + name];
    },
  };
}

function withCopiedVerbs(plan: UpgradePlan): UpgradePlan {
  const copied = (step: PlanStep) => ({ ...step, do: { ...step.do, verb: prefix + step.do.verb } as PlanAction });
  return { ...plan, stages: plan.stages.map((stage) => ({ ...stage, steps: stage.steps.map(copied) })) };
}

/** What `follow` says to an operator who obeys it. The simulated servers know only the original verbs. */
function transcriptOf(site: SimulatedSite, { runbook }: SimulatedSite): string {
  const run = new SimulatedRun({ ...site, runbook }, referenceOf(site), true);
  run.obeyUntil();
  return run.transcript.join('\n');
}

for (const name of plans)
  test(`copies of the verbs' rows under new names give the same runbook and follow for ${name}`, async () => {
    using _copies = copyVerbs();
    const original = await siteFor(name, size);
    const copy = await siteFor(withCopiedVerbs(readPlan(name)), size);
    assert.ok(copy.runbook.steps.some(({ verb }) => verb === `${prefix}stop` || verb === `${prefix}start`));
    const withoutPrefix = (text: string) => text.replaceAll(prefix, '');
    assert.equal(withoutPrefix(renderMarkdown(copy.printed())), withoutPrefix(renderMarkdown(original.printed())));
    assert.equal(withoutPrefix(JSON.stringify(copy.runbook)), withoutPrefix(JSON.stringify(original.runbook)));
    assert.equal(withoutPrefix(transcriptOf(original, copy)), withoutPrefix(transcriptOf(original, original)));
  });
