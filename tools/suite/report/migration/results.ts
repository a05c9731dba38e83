// Gives the results that earlier versions stored in reports and journals the fields that they have today.
import path from 'node:path';
import { z } from 'zod';
import type { FailureDetails, SingleFailure, ViolatedInvariant } from '../../../base/failure.ts';
import { textSchema } from '../../../base/input/settings-file.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { withNotedIssues } from '../known-issues.ts';
import { readRequirements } from '../scenarios/requirements.ts';
import { withStableKeys } from '../scenarios/scenario-names.ts';
import { withFullStop } from '../text/plain-failure.ts';
import type { RunReport, ScenarioResult, StepResult } from '../types.ts';
import { parseOldDeviation, parseOldFailure, parseOldViolation } from './sentences.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

export function migrateReport(report: RunReport): RunReport {
  const keys = new Map(withStableKeys(report.scenarios).map(([key, scenario]) => [scenario, key]));
  const scenarios = report.scenarios.map((scenario) => {
    const id = scenario.id ?? idsByFormerTitle().get(keys.get(scenario)!);
    return withNotedIssues(migrateResult(id === undefined ? scenario : { ...scenario, id }));
  });
  return { ...report, scenarios };
}

export function migrateResult(result: ScenarioResult): ScenarioResult {
  const { hash, failure, steps, runs, broken, deviation, observations } = result;
  const losses = observations.filter(({ what }) => what === knownLossNote);
  return {
    ...withDetails(result, failure),
    ...(hash !== undefined && { hash: presentHash(hash) }),
    steps: [...steps.map((step) => withDetails(step, step.message)), ...losses.map(failedAuditOf)],
    observations: observations.map((note) =>
      losses.includes(note) ? Object.assign({}, note, { what: auditNotes.knownIssue }) : note,
    ),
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
  if (stored.failureDetails !== undefined) return { ...stored, failureDetails: presentDetails(stored.failureDetails) };
  return sentence === null ? stored : { ...stored, failureDetails: parseOldFailure(sentence) };
}

function presentDetails(stored: FailureDetails): FailureDetails {
  const { consequence } = stored;
  return { ...presentFailure(stored), ...(consequence && { consequence: presentFailure(consequence) }) };
}

/** A flag once marked a failed safety assertion. A violation of an unlisted check means the same. */
function presentFailure({ safety, ...failure }: SingleFailure & { readonly safety?: true }): SingleFailure {
  if (failure.violations !== undefined) return { ...failure, violations: failure.violations.map(withClass) };
  if (!safety) return failure;
  return { ...failure, violations: [{ check: 'safety-assertion', id: failure.id, fields: failure.fields }] };
}

/** A table once said that these are liveness checks. Their violations now say so themselves. */
function withClass(violation: ViolatedInvariant): ViolatedInvariant {
  const isLiveness = ['index', 'slave-ends', 'answers'].includes(violation.check);
  return isLiveness ? { ...violation, dependsOnTiming: true } : violation;
}

/** The audit once noted a known loss of timer or delayed messages under this name, and passed. */
const knownLossNote = 'known loss';

function failedAuditOf({ value, text, atMs }: ScenarioResult['observations'][number]): StepResult {
  return {
    kind: 'Hook',
    keyword: '',
    text: '',
    status: 'FAILED',
    endedMs: atMs,
    durationMs: 0,
    message: text,
    failureDetails: { kind: 'violation', message: text, violations: [{ check: 'waiting', id: 'undelivered' }] },
    verdict: 'fail',
    credit: { issues: [String(value)], isComplete: true },
  };
}

const hashesSchema = z.record(z.string(), z.string());
let hashes: z.output<typeof hashesSchema> | undefined;

export function presentHash(stored: string): string {
  hashes ??= readYaml(path.join(projectRoot, 'matrix/former-hashes.yaml'), hashesSchema);
  return hashes[stored] ?? stored;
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
