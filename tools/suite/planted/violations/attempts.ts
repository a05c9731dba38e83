// Runs scenarios on servers with violations, all in one run. Each attempt gets a copy of its feature file, by which the
// steps find its server.
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { rocketmqChecksVariable } from '../../../lab/targets/capabilities.ts';
import { type ChangedServer, changedServersVariable } from '../../../lab/targets/changed-servers.ts';
import { runInChild } from '../../conformance/child-run.ts';
import { plantedRunPrefix } from '../../report/origin.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { contradictedBy } from '../../report/statements/of-run.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { changedPrograms } from '../source-changes.ts';
import type { Violation } from './violation.ts';
import { wrongSettingVariable } from './wrong-setting.ts';

export interface Attempt {
  readonly violation: Violation;
  readonly scenario: DefinedScenario;
}

export interface AttemptResult {
  readonly scenario: ScenarioResult;
  /** Whether the scenario failed in a way that contradicts the violated statement. */
  readonly contradicts: boolean;
}

export interface AttemptOptions {
  readonly seed: number;
  readonly parallel: number | null;
  readonly stop: AbortSignal;
}

/** All generated violations have the same changes, and so share one build. */
const builds = new WeakMap<Violation['changes'], string>();

export async function runAttempts(
  name: string,
  attempts: readonly Attempt[],
  { seed, parallel, stop }: AttemptOptions,
): Promise<Map<Attempt, AttemptResult>> {
  if (attempts.length === 0) return new Map();
  await using folder = await temporaryFolder();
  const copyOf = ({ violation, scenario }: Attempt) => path.join(folder.path, violation.name, scenario.uri);
  const servers: Record<string, ChangedServer> = {};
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
      // A scenario that passes can contradict a statement too, as its counterexample. It does so on every server.
      const contradicted = scenario.verdict === 'fail' ? contradictedBy(report, scenario) : [];
      return [attempt, { scenario, contradicts: contradicted.includes(attempt.violation.statement) }];
    }),
  );
}

async function serverWith(violation: Violation): Promise<ChangedServer> {
  const programs = builds.get(violation.changes) ?? (await changedPrograms(violation));
  builds.set(violation.changes, programs);
  return { programs, env: { [wrongSettingVariable]: JSON.stringify(violation.wrongSetting ?? null) } };
}
