// Gives the results that earlier versions stored in reports and journals the fields that they have today.
import path from 'node:path';
import { z } from 'zod';
import type { FailureDetails } from '../../../base/failure.ts';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { withNotedIssues } from '../known-issues.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import { withStableKeys } from '../scenarios/scenario-names.ts';
import { withFullStop } from '../text/plain-failure.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { parseOldDeviation, parseOldFailure, parseOldViolation } from './sentences.ts';

export function migrateReport(report: RunReport): RunReport {
  const keys = new Map(withStableKeys(report.scenarios).map(([key, scenario]) => [scenario, key]));
  const scenarios = report.scenarios.map((scenario) => {
    const id = scenario.id ?? idsByFormerTitle().get(keys.get(scenario)!);
    return withNotedIssues(migrateResult(id === undefined ? scenario : { ...scenario, id }));
  });
  return { ...report, scenarios };
}

export function migrateResult(result: ScenarioResult): ScenarioResult {
  const { failure, steps, runs, broken, deviation } = result;
  return {
    ...withDetails(result, failure),
    steps: steps.map((step) => withDetails(step, step.message)),
    ...(runs && { runs: runs.map((run) => withDetails(run, run.failure)) }),
    broken: broken.map(withParts),
    deviation: deviation === null ? null : presentDeviation(deviation),
  };
}

function withParts(stored: ScenarioResult['broken'][number]): ScenarioResult['broken'][number] {
  return stored.summary === undefined
    ? { ...stored, ...parseOldViolation(stored.text) }
    : { ...stored, examples: stored.examples ?? [] };
}

function withDetails<T extends { readonly failureDetails?: FailureDetails }>(stored: T, sentence: string | null): T {
  if (stored.failureDetails !== undefined || sentence === null) return stored;
  return { ...stored, failureDetails: parseOldFailure(sentence) };
}

function presentDeviation(deviation: string): string {
  const old = parseOldDeviation(deviation);
  if (old === null) return deviation;
  const all = readRequirements().flatMap(({ requirements }) => requirements);
  const text = all.find(({ id }) => id === old.requirement)?.text;
  return text === undefined ? deviation : `Not true in ${old.releases}: ${withFullStop(text)}`;
}

const titlesSchema = z.record(z.string(), z.record(z.string(), textSchema));
let titles: ReadonlyMap<string, string> | undefined;

/** The ids of built-in scenarios, by the keys that they have in a report from before scenarios had ids. */
function idsByFormerTitle(): ReadonlyMap<string, string> {
  titles ??= new Map(
    Object.entries(readYaml(path.join(projectRoot, 'matrix/former-titles.yaml'), titlesSchema)).flatMap(([uri, ids]) =>
      Object.entries(ids).map(([title, id]) => [`${uri}: ${title}`, id] as const),
    ),
  );
  return titles;
}
