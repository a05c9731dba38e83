import { serverResponsePattern } from '../input/reasons.ts';
import type { TableFinding } from '../state/cluster-state.ts';
import type { CauseVerdict } from './candidates.ts';
import type { UncheckedLogSource } from './coverage.ts';
import type { SignatureMatch } from './course.ts';
import type { LogLineSignature } from './signatures.ts';

export interface Symptom {
  readonly signature: LogLineSignature;
  readonly match: SignatureMatch;
  readonly verdict: CauseVerdict;
  /** Set if the signature was not checked on the release or client that wrote the line. */
  readonly unchecked: UncheckedLogSource | null;
  /** A setting of the cluster, as `key=value`, that rules out the signature's known issue; null if there is none. */
  readonly contradictedBy: string | null;
}

/**
 * Whether to show a server's response instead of the signature's advice. That applies if the signature claims that the
 * server is unreachable, or if its line is vague and the response follows below it.
 */
export function isOverruledByResponse({ signature, match }: Symptom): boolean {
  if (!match.isAnswered || signature.candidates.length > 0) return false;
  const isBelow = !match.places.every(({ text }) => serverResponsePattern.test(text));
  return signature.unreachable === true || (signature.vague === true && isBelow);
}

/**
 * Converts a doctor finding in mqadmin output into a symptom. It is marked as vague, so that log lines with a specific
 * reason rank higher.
 */
export function symptomFromTableFinding({
  finding: { rule, caseName, severity, text, about },
  places,
}: TableFinding): Symptom {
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
    match: {
      course: 'open',
      episodes: [],
      count: 1,
      atMs: null,
      lastMs: null,
      places,
      values: {},
      laterReasons: [],
      isAnswered: false,
      isRepeating: false,
      endedBy: null,
    },
    verdict: { candidates: [], shown: null, establishedBy: null, ruledOut: [], values: {} },
    unchecked: null,
    contradictedBy: null,
  };
}
