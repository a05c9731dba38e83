import path from 'node:path';
import { globSync } from 'node:fs';
import type { Check } from '../../../../lab/judge/checks.ts';
import { type History, judgeHistory } from '../../../../lab/judge/judge.ts';
import type { Violation } from '../../../../lab/judge/history/ledger.ts';
import { historyFile, readHistory } from '../../../../lab/run/history-file.ts';

/** What the judge makes of everything that a rehearsal and its trials have recorded. */
export interface RehearsalEvidence {
  /** The checks that had evidence, and the required ones that had none. */
  readonly checked: readonly Check[];
  readonly unproved: readonly Check[];
  readonly violations: readonly Violation[];
  /** The texts of the violations that only the separate clusters of the trials have. */
  readonly ofTrials?: readonly string[];
}

/** The history of the upgraded cluster, and one for each cluster of a trial. */
export function rehearsalHistories(evidenceFolder: string): History[] {
  const files = globSync([historyFile, `server-logs/*/${historyFile}`], { cwd: evidenceFolder }).sort();
  return files.map((file) => readHistory(path.join(evidenceFolder, path.dirname(file))));
}

/** @param histories the first is that of the upgraded cluster */
export function judgeRehearsal(histories: readonly History[]): RehearsalEvidence {
  const verdicts = histories.map(judgeHistory);
  const violations = verdicts.flatMap(({ findings }) => findings.map(({ violation }) => violation));
  const ofSteps = new Set(verdicts[0]?.findings.map(({ violation }) => violation.text));
  return {
    checked: [...new Set(verdicts.flatMap(({ checked }) => checked))].sort(),
    unproved: [...new Set(verdicts.flatMap(({ unproved }) => unproved))],
    violations: [...new Map(violations.map((violation) => [violation.text, violation])).values()],
    ofTrials: violations.map(({ text }) => text).filter((text) => !ofSteps.has(text)),
  };
}
