import { mkdirSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import { judgeHistory } from '../../../lab/judge/judge.ts';
import { readHistory } from '../../../lab/run/history-file.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { scenarioLocationKey, endingFromTag } from '../../../lab/settings/endings.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { createResultAssessor } from '../../conformance/verdict/assess-results.ts';
import { assignSameEnding } from '../../conformance/selection/ending-plan.ts';
import { type ConformanceRequest, effectiveTagExpression } from '../../conformance/request.ts';
import { selectScenarios } from '../../conformance/selection/select-scenarios.ts';
import { withEvidence } from '../../report/evidence.ts';
import { gateTag } from '../../report/gate-faults.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { type RepeatCounts, repeatsByKind } from '../simulated/repeats.ts';
import type { SimulationRunner } from '../simulated/runner.ts';
import type { GateCase } from './build-runs.ts';
import { observationOfRun, observationOfScenario } from './symptoms.ts';
import { seedOfAttempt } from './grid.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

export type RequestedBuild = Pick<ConformanceRequest, 'target' | 'fixes' | 'knownFailing'>;

/** The `conformance` command that runs one scenario on the tested build. */
export type ScenarioCommand = (
  id: string,
  options: { seed: number; ending: string; profile: string; simulated?: true },
) => string;

/**
 * The timing profile of the gate's scenarios. It is fixed because both builds need the same profile, and their targets
 * can have different defaults.
 */
const profile = 'tuned';
const plain = { guest: null, roles: {}, client: null, labDefect: null, isSimulated: true, profile } as const;

/** The gate's scenarios on one build, by id. */
export async function scenarioCases(build: RequestedBuild, command: ScenarioCommand): Promise<Map<string, GateCase>> {
  const targets = parseTargets(build.target);
  const request = {
    ...plain,
    ...build,
    features: ['features'],
    tags: gateTag,
    shard: null,
    name: null,
    parallel: null,
    seed: 0,
    confirm: false,
  };
  const assess = createResultAssessor(targets, request);
  const caseOf = (scenario: DefinedScenario, ending = endingFromTag(scenario) ?? ('none' as const)): GateCase => {
    const optionsOf = (attempt: number) => ({ seed: seedOfAttempt(scenario.id!, attempt), ending, profile });
    const replay = (attempt: number) => command(scenario.id!, { ...optionsOf(attempt), simulated: true });
    const runIn = (runFolder: string, runner: SimulationRunner, attempt: number) => {
      const chosen = { seed: optionsOf(attempt).seed, runFolder, endings: assignSameEnding([scenario], ending) };
      const settings = { ...plain, ...chosen, target: build.target, toxiproxyUrl: null, computing: 1 };
      return runner.runScenario({ place: scenarioLocationKey(scenario), settings });
    };
    return {
      replay,
      async run(runner, attempt) {
        await using folder = await temporaryFolder();
        const run = await runIn(folder.path, runner, attempt);
        if (typeof run === 'string') return observationOfRun({ error: run });
        const result = assess([run.result], folder.path)[0]!;
        return observationOfScenario(result, { ...run, repeated: storedRepeats(result, folder.path) });
      },
      async show(runner, attempt, folder) {
        mkdirSync(folder, { recursive: true });
        // Use a new folder, because the run would otherwise append to the ledger of an earlier finding.
        const runFolder = mkdtempSync(path.join(folder, 'run-'));
        const run = await runIn(runFolder, runner, attempt);
        if (typeof run === 'string') return run;
        const result = withEvidence(run.result, runFolder);
        const evidence = result.evidence && path.join(path.basename(runFolder), result.evidence);
        const pointers = [
          `To replay it: ${replay(attempt)}`,
          `To try it on real processes: ${command(scenario.id!, optionsOf(attempt))}`,
        ];
        return {
          ...optionsOf(attempt),
          result: { ...result, evidence, plannedEnding: ending },
          pointers,
        };
      },
    };
  };
  const scenarios = await selectScenarios(request.features, effectiveTagExpression(request, targets));
  return new Map(scenarios.map((scenario) => [scenario.id!, caseOf(scenario)]));
}

/** Counts the messages that were stored more than once, by kind. */
function storedRepeats({ messages, evidence }: ScenarioResult, runFolder: string): RepeatCounts {
  if (messages?.duplicated === undefined || evidence === null) return {};
  const history = readHistory(path.join(runFolder, evidence));
  const sends = history.readings.flatMap((reading) => (reading.type === 'messages' ? reading.sends : []));
  return repeatsByKind(judgeHistory(history, auditChecks).duplicates, sends);
}
