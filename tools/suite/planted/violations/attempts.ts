// Runs scenarios on servers that deliberately violate the deployment guide, all in one run. Each attempt gets its own
// copy of its feature file, and the steps use that file's path to find the attempt's server.
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { rocketmqChecksVariable } from '../../../lab/targets/capabilities.ts';
import { type MutatedServerBuild, changedServersVariable } from '../../../lab/targets/changed-servers.ts';
import { runInChild } from '../../conformance/child-run.ts';
import { plantedRunPrefix } from '../../report/origin.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { contradictedStatementIds } from '../../report/statements/of-run.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { buildChangedServer } from '../source-changes.ts';
import type { GuideViolation } from './violation.ts';
import { wrongSettingEnvVariable } from './wrong-setting.ts';

export interface ViolationAttempt {
  readonly violation: GuideViolation;
  readonly scenario: DefinedScenario;
}

export interface ViolationAttemptResult {
  readonly scenario: ScenarioResult;
  /** Whether the scenario failed in a way that contradicts the violated statement. */
  readonly contradicts: boolean;
}

export interface AttemptOptions {
  readonly seed: number;
  readonly parallel: number | null;
  readonly stop: AbortSignal;
}

/**
 * Caches the built server for each list of changes. All generated violations have the same changes, and so share one
 * build.
 */
const builds = new WeakMap<GuideViolation['changes'], string>();

export async function runViolationAttempts(
  name: string,
  attempts: readonly ViolationAttempt[],
  { seed, parallel, stop }: AttemptOptions,
): Promise<Map<ViolationAttempt, ViolationAttemptResult>> {
  if (attempts.length === 0) return new Map();
  await using folder = await temporaryFolder();
  const copyOf = ({ violation, scenario }: ViolationAttempt) => path.join(folder.path, violation.name, scenario.uri);
  const servers: Record<string, MutatedServerBuild> = {};
  for (const attempt of attempts) {
    mkdirSync(path.dirname(copyOf(attempt)), { recursive: true });
    copyFileSync(path.join(projectRoot, attempt.scenario.uri), copyOf(attempt));
    servers[copyOf(attempt)] = await serverWith(attempt.violation);
  }
  const serversFile = path.join(folder.path, 'servers.json');
  writeFileSync(serversFile, JSON.stringify(servers));

  const byLocation = new Map(attempts.map((attempt) => [`${copyOf(attempt)}:${attempt.scenario.line}`, attempt]));
  const places = parallel === null ? [] : ['--parallel', String(parallel)];
  const args = [...byLocation.keys(), '--no-endings', '--seed', String(seed), ...places];
  const env = { [changedServersVariable]: serversFile, [rocketmqChecksVariable]: '1' };
  const { report } = await runInChild(plantedRunPrefix + name, args, stop, env);
  return new Map(
    report.scenarios.map((scenario) => {
      const attempt = byLocation.get(`${path.resolve(projectRoot, scenario.uri)}:${scenario.line}`)!;
      // Count only failed scenarios. A passing scenario can also contradict a statement, as its counterexample, but it
      // does so on every server.
      const contradicted = scenario.verdict === 'fail' ? contradictedStatementIds(report, scenario) : [];
      return [attempt, { scenario, contradicts: contradicted.includes(attempt.violation.statement) }];
    }),
  );
}

async function serverWith(violation: GuideViolation): Promise<MutatedServerBuild> {
  const programs = builds.get(violation.changes) ?? (await buildChangedServer(violation));
  builds.set(violation.changes, programs);
  return { programs, env: { [wrongSettingEnvVariable]: JSON.stringify(violation.wrongSetting ?? null) } };
}
