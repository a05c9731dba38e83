import { observeCell } from '../report/compatibility.ts';
import { failedSteps } from '../report/decide.ts';
import { scenarioOutcome } from '../report/run-verdict.ts';
import { scenarioAnchor } from '../report/html/text.ts';
import { byFileAndLine } from '../report/scenarios/scenario-names.ts';
import { reportSchemaVersion, type RunReport, type ScenarioResult } from '../report/types.ts';
import { verdictReasonText } from '../report/verdict.ts';
import { maskSecretsInCommand } from '../../lab/stock-clients/program-secrets.ts';
import { stockClientVersions } from '../../lab/stock-clients/stock-client.ts';
import type { CellResult } from './cache.ts';
import type { MatrixCell, MatrixEntry, MatrixLineUp, MatrixWalk, CellSource } from './result.ts';
import { statesOfWalk } from './rollout/states.ts';
import type { PlannedCell, PlannedEntry, PlannedLineUp, PlannedWalk } from './work.ts';

/** A cell's result so far, and where it came from. */
export interface CellState {
  readonly source: CellSource;
  readonly tested: CellResult | null;
  /** Why the cell could not start. */
  readonly reason?: string;
}

export type CellStates = ReadonlyMap<string, CellState>;

interface ReportedRun {
  readonly run: string;
  readonly seed: number;
  readonly feature: string;
  readonly knownFailing?: RunReport['knownFailing'];
}

/** Builds a conformance report from all results of one line-up, including cached ones. */
export function lineUpRunReport(planned: PlannedLineUp, progress: CellStates, run: ReportedRun): RunReport {
  const scenarios = planned.work.flatMap(({ key }) => progress.get(key)?.tested?.result ?? []).sort(byFileAndLine);
  return reportOfScenarios(planned, scenarios, run);
}

export function reportOfScenarios(
  { target, guest, roles, client, profile, targets }: Omit<PlannedLineUp, 'work' | 'cells' | 'walks'>,
  scenarios: readonly ScenarioResult[],
  { run, seed, feature, knownFailing }: ReportedRun,
): RunReport {
  return {
    schema: reportSchemaVersion,
    run,
    target,
    guest: guest ?? null,
    roles: { ...roles, ...(client === null ? {} : { client: maskSecretsInCommand(client) }) },
    titles: targets.titles,
    profile,
    seed,
    selection: { features: [feature], tags: null },
    shard: null,
    ...(knownFailing && { knownFailing }),
    startedMs: Math.min(...scenarios.map(({ startedMs }) => startedMs)),
    durationMs: scenarios.reduce((sum, { durationMs }) => sum + durationMs, 0),
    versions: { node: process.version, ...targets.versions, ...stockClientVersions(client) },
    scenarios,
  };
}

/**
 * Builds the entry of one line-up in the matrix result.
 * @param reference the report of the reference server with the same client, for comparison
 */
export function buildMatrixLineUp(
  planned: PlannedLineUp,
  progress: CellStates,
  report: RunReport,
  reference: RunReport | undefined,
  folder: string,
): MatrixLineUp {
  const { name, target, guest, roles, client, profile, targets, cells, walks } = planned;
  const resultOf = ({ key }: PlannedEntry) => progress.get(key)?.tested?.result ?? null;
  const entryOf = (entry: PlannedEntry): MatrixEntry => {
    const { source = 'interrupted', reason } = progress.get(entry.key) ?? {};
    const scenario = resultOf(entry);
    return {
      requirement: entry.cell.requirement,
      ...(entry.cell.scenario && { scenario: entry.cell.scenario }),
      verdict: scenario?.verdict ?? null,
      ...(scenario && judgementOf(scenario, report)),
      source,
      seconds: scenario === null ? null : Math.round(scenario.durationMs / 100) / 10,
      reason: whyNot(scenario) ?? reason ?? null,
      evidence: scenario === null ? null : `${folder}/report.html#${scenarioAnchor(scenario)}`,
    };
  };
  const cellOf = (entry: PlannedCell): MatrixCell => ({
    ...entryOf(entry),
    broker: entry.cell.broker,
    nameservers: entry.cell.nameservers,
    ...observeCell(entry.cell, report),
    reference: reference ? observeCell(entry.cell, reference).observed : null,
    recoveryMs: resultOf(entry)?.recovery?.sendMs ?? null,
  });
  const walkOf = (entry: PlannedWalk): MatrixWalk => ({
    ...entryOf(entry),
    walk: entry.walk.name,
    title: entry.walk.title,
    states: statesOfWalk(entry.walk, resultOf(entry)),
  });
  // Omit the version of the default old release for a rolling upgrade, which starts no 4.x server.
  const versions = Object.entries(targets.versions).filter(
    ([name]) => guest === undefined || name !== targets.old.name,
  );
  return {
    name,
    target,
    ...(guest && { guest }),
    roles,
    client: client && maskSecretsInCommand(client),
    titles: targets.titles,
    profile,
    versions: { ...Object.fromEntries(versions), ...stockClientVersions(client) },
    folder,
    cells: cells.map(cellOf),
    ...(walks.length > 0 && { walks: walks.map(walkOf) }),
  };
}

function judgementOf(scenario: ScenarioResult, report: RunReport): Partial<MatrixEntry> {
  const { verdict, knownIssues = [], steps, observations } = scenario;
  const hasFailedSetUp = verdict === 'fail' && failedSteps(steps)[0]?.kind === 'Context';
  return {
    outcome: scenarioOutcome(scenario, report),
    ...(knownIssues.length > 0 && { knownIssues }),
    ...(hasFailedSetUp && !observations.some(({ what }) => what === 'online') && { didNotStart: true }),
  };
}

function whyNot(scenario: ScenarioResult | null): string | null {
  return scenario === null || scenario.verdict === 'pass' ? null : verdictReasonText(scenario);
}
