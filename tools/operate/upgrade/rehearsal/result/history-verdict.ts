import path from 'node:path';
import { globSync } from 'node:fs';
import type { CheckName } from '../../../../lab/judge/checks.ts';
import { type History, judgeHistory } from '../../../../lab/judge/judge.ts';
import type { Violation } from '../../../../lab/judge/history/ledger.ts';
import { historyFileName, readHistory } from '../../../../lab/run/history-file.ts';
import { auditChecks } from '../../../../lab/assertions/checks/audit-checks.ts';

/** The result of judging all the histories that a rehearsal and its trial failovers have recorded. */
export interface RehearsalEvidence {
  /**
   * The checks for which the histories had evidence (`checked`), and the required checks for which they had none
   * (`unproved`).
   */
  readonly checked: readonly CheckName[];
  readonly unproved: readonly CheckName[];
  readonly violations: readonly Violation[];
  /** The texts of the violations that occurred only in the separate clusters of the disconnection trials. */
  readonly ofTrials?: readonly string[];
}

/** Reads the history of the upgraded cluster, followed by that of each trial's separate cluster. */
export function rehearsalHistories(evidenceFolder: string): History[] {
  const files = globSync([historyFileName, `server-logs/*/${historyFileName}`], { cwd: evidenceFolder }).sort();
  return files.map((file) => readHistory(path.join(evidenceFolder, path.dirname(file))));
}

/**
 * Judges the histories of a rehearsal, and combines the results.
 * @param histories the first must be that of the upgraded cluster
 */
export function judgeRehearsal(histories: readonly History[]): RehearsalEvidence {
  const verdicts = histories.map((history) => judgeHistory(history, auditChecks));
  const violations = verdicts.flatMap(({ findings }) => findings.map(({ violation }) => violation));
  const ofSteps = new Set(verdicts[0]?.findings.map(({ violation }) => violation.text));
  return {
    checked: [...new Set(verdicts.flatMap(({ checked }) => checked))].sort(),
    unproved: [...new Set(verdicts.flatMap(({ unproved }) => unproved))],
    violations: [...new Map(violations.map((violation) => [violation.text, violation])).values()],
    ofTrials: violations.map(({ text }) => text).filter((text) => !ofSteps.has(text)),
  };
}
