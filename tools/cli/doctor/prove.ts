import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { secondsText } from '../../base/text/units.ts';
import type { Finding } from '../../operate/doctor/diagnose.ts';
import type { ReferenceResolver } from '../../operate/doctor/references.ts';
import type { RunReport, ScenarioResult } from '../../suite/report/types.ts';
import { resultsFolder } from '../../base/paths/user-folder.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { entryPointOptions, fileOf } from '../../base/paths/entry-points.ts';

const run = 'doctor-prove';

/** Runs the scenario of each finding once through the `conformance` command, and prints the results. */
export async function proveFindings(
  findings: readonly Finding[],
  references: ReferenceResolver,
  say: (line: string) => void,
): Promise<void> {
  const claims = new Map<string, Set<string>>();
  for (const { rule, caseName, about } of findings) {
    const kind = `${rule.id}/${caseName}`;
    if (typeof about.proof === 'string') {
      say(`${kind}: no scenario: ${about.proof}`);
      continue;
    }
    const at = references.scenario(about.proof);
    claims.set(at, (claims.get(at) ?? new Set()).add(kind));
  }
  if (claims.size === 0) return;
  const report = await conformance([...claims.keys()], say);
  for (const [at, kinds] of claims) {
    const results = report?.scenarios.filter((result) => requestedScenarioOf(result, [...claims.keys()]) === at) ?? [];
    say(`\n${[...kinds].join(', ')}: ${at}`);
    if (results.length === 0) say('  did not run: see the output above');
    for (const result of results) for (const line of scenarioResultLines(result)) say(`  ${line}`);
  }
}

async function conformance(scenarios: readonly string[], say: (line: string) => void): Promise<RunReport | null> {
  const file = path.join(resultsFolder(), run, 'report.json');
  const startedMs = Date.now();
  say(`\nRunning on the reference server: ${scenarios.join(', ')} …`);
  // Send the command's output to standard error, to keep it apart from the findings.
  await execa(
    process.execPath,
    [...entryPointOptions, fileOf('tools/cli/conformance.ts'), ...scenarios, '--name', run],
    {
      cwd: projectRoot,
      env: { SWITCHLAB_OUTPUT: resultsFolder(), INIT_CWD: projectRoot },
      stdio: ['ignore', 2, 2],
      reject: false,
    },
  );
  const report = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as RunReport) : null;
  // Ignore a stale report, which remains if the run could not start.
  return report !== null && report.startedMs >= startedMs ? report : null;
}

/**
 * Returns the requested scenario that a result belongs to: the last one that starts at or before its line. A row of a
 * scenario outline has its own line number.
 */
function requestedScenarioOf({ uri, line }: ScenarioResult, claims: readonly string[]): string | undefined {
  const lines = claims
    .filter((at) => at.startsWith(`${uri}:`))
    .map((at) => Number(at.slice(uri.length + 1)))
    .filter((start) => start <= line);
  return lines.length === 0 ? undefined : `${uri}:${Math.max(...lines)}`;
}

function scenarioResultLines({ name, verdict, durationMs, observations, failure }: ScenarioResult): string[] {
  const head = `${verdict}: ${name} (${secondsText(durationMs)})`;
  const seen = observations.map(({ text }) => `  saw: ${text}`);
  return [head, ...seen, ...(failure === null ? [] : [`  ${failure.split('\n')[0]}`])];
}
