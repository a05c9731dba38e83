// The way of each runner from its history to its verdict and exit code.
import { mkdirSync } from 'node:fs';
import { scheduleProgressOf } from '../../campaign/progress.ts';
import { scenarioFailureCause } from '../../campaign/cause.ts';
import { judgeSimulatedRun } from '../../campaign/simulated/verdict.ts';
import { replayResult } from '../../campaign/simulated/replay-result.ts';
import { plan, sample } from '../../matrix/fixture/sample.ts';
import { buildMatrixLineUp, lineUpRunReport, type CellStates } from '../../matrix/assemble.ts';
import { CampaignJournal } from '../../campaign/journal.ts';
import type { Harm } from './message-harms.fixture.ts';
import type { HealthyRun } from './recordings.fixture.ts';
import type { Matrix } from '../../matrix/result.ts';
import type { PlannedLineUp } from '../../matrix/work.ts';
import type { RehearsalResult } from '../../../operate/upgrade/rehearsal/rehearsal.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { campaignVerdict } from '../../campaign/verdict.ts';
import { exitCodeOf } from '../../../base/verdict.ts';
import { failureDetailsOfStep } from '../../report/failure-details.ts';
import { conformanceExitCode } from '../../conformance/verdict/exit-code.fixture.ts';
import { failedSteps } from '../../report/decide.ts';
import { fixtureReport } from '../../report/fixture/run.ts';
import { judgeHistory } from '../../../lab/judge/judge.ts';
import { judgeRehearsal } from '../../../operate/upgrade/rehearsal/result/history-verdict.ts';
import { lastingCase } from './commands.fixture.ts';
import { matrixExitCode, matrixVerdict } from '../../matrix/verdict.ts';
import { referenceLineUp } from '../../matrix/line-up.ts';
import { rehearsalOutcomeOf } from '../../../operate/upgrade/rehearsal/result/verdict.ts';
import { exitCodeAfter } from '../../../operate/upgrade/testing/conclusion.fixture.ts';
import { scheduleOfCases } from '../../campaign/run-schedules.fixture.ts';
import { violationsInFailure } from '../../../lab/judge/checks.ts';
import { withMessageVerdict } from '../../report/message-verdict.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

interface Outcome {
  readonly verdict: string;
  readonly exitCode: number;
  /** The violated checks. */
  readonly failed: readonly string[];
}

interface Runner {
  /** A cell uses the first in which its harm can show. */
  readonly recordings: readonly string[];
  /** The index of the history that is harmed, and of its first harmed reading. */
  readonly part?: (run: HealthyRun) => readonly [history: number, from: number];
  /** @param scratch a folder that does not exist yet */
  readonly conclude: (run: HealthyRun, scratch: string) => Outcome;
}

const table = {
  scenario: { recordings: ['scenario'], conclude: ofConformance },
  'matrix cell': { recordings: ['matrix'], conclude: ofMatrix },
  rehearsal: { recordings: ['rehearsal'], conclude: ofRehearsal },
  'trial election and rollback': {
    recordings: ['rehearsal'],
    // The workload is the last part of the check after the upgrade.
    part: ({ histories: [history] }) => [
      0,
      history!.readings.findIndex((reading) => reading.type === 'messages' && reading.untilMs !== undefined) + 1,
    ],
    conclude: ofRehearsal,
  },
  '--cluster': { recordings: ['cluster'], conclude: ofConformance },
  '--program': { recordings: ['program', 'program-warehouse', 'program-invoices-swallows'], conclude: ofConformance },
  // Only random schedules have retries.
  search: { recordings: ['search', 'search-retries'], conclude: ofSearch },
  'simulated search': { recordings: ['simulated'], conclude: ofSimulation },
} satisfies Record<string, Runner>;
export type RunnerName = keyof typeof table;
export const runners: Readonly<Record<RunnerName, Runner>> = table;

/** The run as it would be with a harm. Null if it has no reading in which the harm would show. */
export function harmed({ part }: Runner, run: HealthyRun, harm: Harm): HealthyRun | null {
  const [index, from] = part?.(run) ?? [0, 0];
  const { acknowledged, readings } = run.histories[index]!;
  const changed = harm(readings.slice(from));
  return (
    changed && {
      ...run,
      histories: run.histories.with(index, { acknowledged, readings: [...readings.slice(0, from), ...changed] }),
    }
  );
}

function judged({ result, histories: [history] }: HealthyRun): { scenario: ScenarioResult; failed: string[] } {
  const scenario = withMessageVerdict(result!, history!);
  return {
    scenario,
    failed: failedSteps(scenario.steps).flatMap((step) =>
      violationsInFailure(failureDetailsOfStep(step)).map(({ check }) => check),
    ),
  };
}

function ofConformance(run: HealthyRun): Outcome {
  const { scenario, failed } = judged(run);
  return { verdict: scenario.verdict, exitCode: conformanceExitCode({ scenarios: [scenario] }), failed };
}

let emptyMatrix: { readonly matrix: Matrix; readonly planned: PlannedLineUp } | undefined;

function ofMatrix(run: HealthyRun): Outcome {
  const { scenario: result, failed } = judged(run);
  const { matrix: empty, planned } = (emptyMatrix ??= { matrix: sample(), planned: plan(referenceLineUp) });
  const cells = planned.cells.filter(({ cell }) => result.requirements.includes(cell.requirement));
  const ofResult = { ...planned, cells, walks: [], work: cells };
  const states: CellStates = new Map([[ofResult.work[0]!.key, { source: 'played', tested: { result, folder: '.' } }]]);
  const report = lineUpRunReport(ofResult, states, { run: 'harms', seed: 1, feature: result.uri });
  const matrix = { ...empty, lineUps: [buildMatrixLineUp(ofResult, states, report, report, '.')] };
  return { verdict: matrix.lineUps[0]!.cells[0]!.verdict!, exitCode: matrixExitCode(matrixVerdict(matrix)), failed };
}

/** The steps, trials and rollback have reported nothing, so only the history can fail the rehearsal. */
function ofRehearsal({ histories }: HealthyRun): Outcome {
  const evidence = judgeRehearsal(histories[0]!);
  const result: RehearsalResult = {
    script: [],
    masters: new Map(),
    run: { outcome: 'completed', steps: [], harms: [], downtimes: [], refusedOnPurpose: 0 },
    messageCheck: null,
    ownLogs: [],
    pending: [],
    failover: { groups: [], skipped: [] },
    wayBack: { ms: 1, failure: null, messageCheck: null },
    evidence,
  };
  const outcome = rehearsalOutcomeOf(result);
  const verdict = outcome === 'passed' ? 'pass' : outcome === 'failed' ? 'fail' : outcome;
  return {
    verdict,
    exitCode: exitCodeAfter(outcome),
    failed: evidence.violations.map(({ check }) => check),
  };
}

function ofSearch(run: HealthyRun, scratch: string): Outcome {
  const { scenario, failed } = judged(run);
  const journal = new CampaignJournal(scratch);
  const schedule = scheduleOfCases([lastingCase]);
  const progress = { ...scheduleProgressOf(schedule, scenario), startedMs: 0, endedMs: 0 };
  const runs = [
    {
      schedule,
      scenario,
      cause: scenarioFailureCause(scenario),
      progress,
      report: fixtureReport([scenario]),
      runFolder: scratch,
    },
  ];
  journal.noteNew(runs);
  journal.add(runs);
  return { verdict: journal.entries[0]!.verdict, exitCode: exitCodeOf(campaignVerdict(journal)), failed };
}

function ofSimulation({ histories: [history] }: HealthyRun, folder: string): Outcome {
  mkdirSync(folder);
  const violations = judgeHistory(history!, auditChecks).findings.map(({ violation }) => violation);
  const run = judgeSimulatedRun({ violations, folder }, []);
  return {
    verdict: run.verdict,
    exitCode: exitCodeOf(replayResult(run, [], [])),
    failed: violations.map(({ check }) => check),
  };
}
