// Weighs the possible causes of a symptom against the rest of the input.
import { satisfies } from 'semver';
import type { KnownIssue } from '../../../model/known-issues/known-issue.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { isProcessOfKind } from '../input/writers.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import type { SignatureMatch } from './course.ts';
import {
  type CauseCandidate,
  operandDifference,
  type EvidenceCondition,
  issueOf,
  type LogLineSignature,
} from './signatures.ts';
import type { Finding } from '../../doctor/diagnose.ts';

export interface CauseVerdict {
  /** The remaining causes: those that the input confirms or, if it confirms none, all that it does not rule out. */
  readonly candidates: readonly CauseCandidate[];
  /**
   * The cause, if the input confirms exactly one. Ruling out all others is not enough, because the list may be
   * incomplete.
   */
  readonly shown: CauseCandidate | null;
  /** The condition that establishes `shown`. */
  readonly establishedBy: EvidenceCondition | null;
  /** The doctor's finding that establishes `shown`, if no condition does. */
  readonly finding?: Finding;
  readonly ruledOut: readonly { readonly candidate: CauseCandidate; readonly because: string }[];
  /**
   * The values captured from the matching log line, and from the marks (supporting log lines) that the candidates'
   * conditions refer to.
   */
  readonly values: Readonly<Record<string, string>>;
}

type Known = Pick<LogEvidence, 'marks'> & Pick<ClusterState, 'servers' | 'scope'>;

export function weighCandidateCauses(
  { candidates }: LogLineSignature,
  match: SignatureMatch,
  known: Known,
): CauseVerdict {
  const processes = new Set(match.episodes.map(({ process }) => process));
  const marksOf = (id: string) => [...(known.marks.get(id)?.values() ?? [])];
  const ownMark = (id: string) => marksOf(id).find(({ process }) => processes.has(process));
  const named = candidates
    .flatMap(({ ruledOutBy, shownBy }) => [...ruledOutBy, ...shownBy])
    .flatMap(({ seen }) => seen ?? []);
  const ofMarks = Object.assign({}, ...named.map((id) => ownMark(id)?.values)) as CauseVerdict['values'];
  const values = { ...ofMarks, ...match.values };
  const holds = ({ entry, log, release, settings = {}, same, seen, anywhere, greater, repeats }: EvidenceCondition) =>
    (entry === undefined || match.episodes.every(({ inEveryEntry }) => inEveryEntry.has(entry))) &&
    (log === undefined || match.episodes.every(({ process }) => isProcessOfKind(process, log))) &&
    (release === undefined || (known.scope.release !== null && satisfies(known.scope.release, release))) &&
    Object.entries(settings).every(([key, pattern]) => allMatch(settingValues(key, known), pattern)) &&
    (same === undefined || areSame(same.map((key) => settingValues(key, known)))) &&
    (seen === undefined || ownMark(seen) !== undefined) &&
    (anywhere === undefined || marksOf(anywhere).length > 0) &&
    (repeats === undefined || match.isRepeating) &&
    (greater === undefined ||
      match.episodes.every(
        (episode) =>
          !episode.contradicted.has(greater) && operandDifference(greater, { ...ofMarks, ...episode.values }) > 0,
      ));

  const ruledOut = candidates.flatMap((candidate) => {
    const isRefuted = candidate.unreachable === true && match.isAnswered;
    const because = isRefuted
      ? 'the server responded'
      : (whyUnaffected(candidate, known) ?? candidate.ruledOutBy.find(holds)?.because);
    return because === undefined ? [] : [{ candidate, because }];
  });
  const left = candidates.filter((possible) => !ruledOut.some(({ candidate }) => candidate === possible));
  const shown = left.filter(({ shownBy }) => shownBy.some(holds));
  return {
    candidates: shown.length > 0 ? shown : left,
    shown: shown.length === 1 ? shown[0]! : null,
    establishedBy: shown.length === 1 ? shown[0]!.shownBy.find(holds)! : null,
    ruledOut,
    values,
  };
}

/** Returns the known issues of a signature and of its remaining candidate causes. */
export function knownIssuesOfSymptom({
  signature,
  verdict,
}: {
  signature: LogLineSignature;
  verdict: CauseVerdict;
}): KnownIssue[] {
  return [signature, ...verdict.candidates].flatMap((cause) => issueOf(cause) ?? []);
}

function whyUnaffected(candidate: CauseCandidate, { scope: { release } }: Known): string | undefined {
  const issue = issueOf(candidate);
  return issue === undefined || release === null || satisfies(release, issue.affected)
    ? undefined
    : `${release} does not have this bug`;
}

/**
 * Returns the values of a setting such as `broker.brokerRole`: one for each server of that role whose value appears in
 * the input.
 */
function settingValues(name: string, { servers }: Known): string[] {
  const [wanted, key] = name.split('.');
  return servers.flatMap(({ role, valueOf }) => (role === wanted ? (valueOf(key!) ?? []) : []));
}

function allMatch(values: readonly string[], pattern: string): boolean {
  return values.length > 0 && values.every((value) => new RegExp(`^(?:${pattern})$`).test(value));
}

function areSame(lists: readonly (readonly string[])[]): boolean {
  return lists.every((values) => values.length > 0) && new Set(lists.flat()).size === 1;
}
