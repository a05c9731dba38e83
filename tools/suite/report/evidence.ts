import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { SendAttempt, Violation } from '../../lab/judge/history/ledger.ts';
import type { OverriddenSetting } from '../../lab/settings/overridden-settings.ts';
import { scenarioEvidenceFolder } from '../../lab/run/evidence-folder.ts';
import { type ClientRecovery, recoveryFile } from '../../lab/run/recovery.ts';
import { migrateEvent } from '../../lab/run/migration/timeline.ts';
import { violationsFile } from '../../lab/run/violations.ts';
import { withMessageVerdict, reportedViolation } from './message-verdict.ts';
import type { LedgerSummary, ScenarioResult } from './types.ts';
import type { TimedEvent } from '../../lab/judge/history/events.ts';
import { readHistory } from '../../lab/run/history-file.ts';

/**
 * The contents of a scenario's evidence folder. Missing files read as empty, because a scenario may stop before writing
 * them.
 */
export interface ScenarioEvidence {
  /** The absolute path of the evidence folder. */
  readonly folder: string;
  readonly timeline: readonly TimedEvent[];
  readonly attempts: readonly SendAttempt[];
  readonly violations: readonly Violation[];
  /** Names of the log files. */
  readonly logs: readonly string[];
}

export function readEvidence(runFolder: string, { evidence }: ScenarioResult): ScenarioEvidence | null {
  if (evidence === null) return null;
  const folder = path.join(runFolder, evidence);
  if (!existsSync(folder)) return null;
  return {
    folder,
    timeline: readJsonLines<object>(path.join(folder, 'timeline.ndjson')).map(migrateEvent),
    attempts: readJsonLines<SendAttempt>(path.join(folder, 'attempts.jsonl')),
    violations: (readJson(path.join(folder, violationsFile)) as Violation[] | null) ?? [],
    logs: logsIn(folder),
  };
}

/**
 * Returns the names of a scenario's log files: the processes' output files, plus the server logs of a distribution,
 * which prints little to its output.
 */
function logsIn(folder: string): string[] {
  const printed = readdirSync(folder).filter((file) => file.endsWith('.log'));
  const written = globSync('*-logs/**/{broker,store,controller,namesrv}.log', { cwd: folder });
  return [...printed, ...written].sort();
}

export function withEvidence(result: ScenarioResult, runFolder: string, isRerun = false): ScenarioResult {
  const evidence = scenarioEvidenceFolder(result, isRerun);
  const found = readEvidence(runFolder, { ...result, evidence });
  const judged = result.savesChecks ? withMessageVerdict(result, readHistory(path.join(runFolder, evidence))) : result;
  if (found === null) return judged;
  const cluster = readJson(path.join(found.folder, 'cluster.json')) as { asked?: readonly OverriddenSetting[] } | null;
  const recovery = readJson(path.join(found.folder, recoveryFile)) as ClientRecovery | null;
  const started = found.timeline.flatMap((event) => (event.kind === 'process' ? (event.release ?? []) : []));
  const releases = [...new Set(started)].sort();
  return {
    ...judged,
    ...(recovery === null ? {} : { recovery }),
    ...(releases.length === 0 ? {} : { releases }),
    evidence,
    ledger: ledgerSummary(found.attempts, countLines(path.join(found.folder, 'deliveries.jsonl'))),
    broken: found.violations
      .map(reportedViolation)
      .concat(
        (judged === result ? [] : judged.broken).filter(({ text }) =>
          found.violations.every((violation) => violation.text !== text),
        ),
      ),
    asked: cluster?.asked ?? [],
  };
}

function ledgerSummary(attempts: readonly SendAttempt[], delivered: number): LedgerSummary | null {
  if (attempts.length === 0) return null;
  const count = (outcome: string) => attempts.filter((row) => row.outcome === outcome).length;
  const acknowledged = count('SEND_OK');
  const refused = count('refused');
  const unknown = count('unknown');
  const stored = attempts.length - acknowledged - refused - unknown;
  return { attempts: attempts.length, acknowledged, stored, refused, unknown, delivered };
}

export function readJsonLines<T>(file: string): T[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').split('\n');
  // Drop the last element: it is empty, or a partial line left by a killed process.
  return lines.slice(0, -1).map((line) => JSON.parse(line) as T);
}

function readJson(file: string): unknown {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
}

function countLines(file: string): number {
  if (!existsSync(file)) return 0;
  let count = 0;
  for (const byte of readFileSync(file)) if (byte === 0x0a) count++;
  return count;
}
