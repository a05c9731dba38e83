import type { TableFinding } from '../state/cluster-state.ts';
import type { Verdict } from './candidates.ts';
import type { SignatureMatch } from './course.ts';
import type { LogLineSignature } from './signatures.ts';

export interface Symptom {
  readonly signature: LogLineSignature;
  readonly match: SignatureMatch;
  readonly verdict: Verdict;
}

/** Presents what the doctor found in a table like a log line. It is vague, so that a line with the reason comes first. */
export function tableSymptom({ finding: { rule, caseName, severity, text, about }, places }: TableFinding): Symptom {
  const id = `${rule.id}/${caseName}`;
  return {
    signature: {
      id,
      impact: severity === 'error' ? 'outage' : 'degraded',
      vague: true,
      cause: `According to mqadmin, ${text}. ${about.consequence}`,
      remedy: about.remedy,
      confirm:
        'A table shows one moment, which may have been during a restart. Run the command again, or `doctor --live`.',
      rules: [id],
      fragments: [],
      candidates: [],
      follows: [],
      see: [],
    },
    match: { course: 'open', episodes: [], count: 1, atMs: null, lastMs: null, places, values: {}, endedBy: null },
    verdict: { candidates: [], shown: null, ruledOut: [], values: {} },
  };
}
