import type { Finding } from '../../doctor/diagnose.ts';
import type { LogEvidence } from '../input/evidence.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { clusterSettlingMs } from '../timeline/disturbances.ts';
import type { LogTimeline } from '../timeline/timeline.ts';
import { knownIssuesOfSymptom, weighCandidateCauses } from './candidates.ts';
import { uncheckedMatch } from './coverage.ts';
import { SymptomCourseClassifier } from './course.ts';
import { modeThatRulesOutIssue, settingThatRulesOutIssue } from './issue-settings.ts';
import { faultImpacts } from './signatures.ts';
import { isOverruledByResponse, type Symptom, symptomFromTableFinding } from './symptom.ts';
import { attributeToCertainIssue } from './issue-responses.ts';

/**
 * How certain the diagnosis of a cause is.
 * - `likely`: the input supports one cause.
 * - `possible`: the input allows several causes, does not show the reason, could come from a healthy cluster, or is
 *   from an unchecked release or client.
 * - `ended`: a later line shows that the fault is over.
 */
export type Certainty = 'likely' | 'possible' | 'ended' | 'harmless';

/** A symptom that is not the consequence of another symptom, together with its own consequences. */
export interface RootCause extends Symptom {
  readonly certainty: Certainty;
  readonly consequences: readonly Symptom[];
  /** The doctor's findings about misconfigurations that produce this symptom. */
  readonly findings: readonly Finding[];
}

export interface CauseRanking {
  /** The causes, most likely first. */
  readonly causes: readonly RootCause[];
  /** Harmless lines, and the side effects of restarts and failovers. */
  readonly notices: readonly RootCause[];
}

/** A symptom that ended more than this long before another began is not its consequence. */
const relatedMs = 60 * 60_000;

export function rankCauses(evidence: LogEvidence, timeline: LogTimeline, state: ClusterState): CauseRanking {
  const symptoms = symptomsOf(evidence, timeline, state);
  const bySide = Map.groupBy(symptoms, ({ match }) => match.course === 'side effect');
  const logged = [...bySide.values()].flatMap((ofSide) => withConsequences(ofSide, state.findings));
  const hasMasters = timeline.groups.some(({ terms, fixed }) => terms.length > 0 || fixed !== null);
  const isMinor = (symptom: Symptom) =>
    isHarmless(symptom) ||
    (hasMasters &&
      symptom.match.course === 'settling' &&
      !outlastsElection(symptom) &&
      symptom.signature.impact === 'degraded');
  const isNotice = (root: RootCause) => isMinor(root) && root.consequences.every(isMinor);
  const printed = state.inTables.map(
    (found): RootCause => ({
      ...symptomFromTableFinding(found),
      certainty: 'possible',
      consequences: [],
      findings: [],
    }),
  );
  const roots = [...logged, ...printed].sort(compareByLikelihood);
  const causes = roots.filter((root) => !isNotice(root));
  const notices = roots.filter(isNotice);
  // Report harmless lines as causes only if the logs show nothing else.
  const hasNothingElse = causes.length === 0 && !hasMasters && evidence.unexplained.ERROR.size === 0;
  return hasNothingElse ? { causes: notices, notices: [] } : { causes, notices };
}

function symptomsOf(
  evidence: LogEvidence,
  timeline: LogTimeline,
  { servers, scope, certainIssues }: ClusterState,
): Symptom[] {
  const { matches, marks, unexplained, formats } = evidence;
  const hasLoss = timeline.otherLosses.length > 0 || timeline.groups.some(({ losses }) => losses.length > 0);
  const hasMore =
    formats.size > 0 || unexplained.ERROR.size > 0 || [...matches.keys()].some(({ lastResort }) => !lastResort);
  const courses = new SymptomCourseClassifier(evidence);
  return [...matches]
    .filter(([signature]) => hasLoss || signature.onlyAfterLoss !== true)
    .filter(([signature]) => !hasMore || signature.lastResort !== true)
    .map(([signature, { all }]) => {
      const match = courses.matchOf(signature, all);
      const verdict = attributeToCertainIssue(
        weighCandidateCauses(signature, match, { marks, servers, scope }),
        match,
        certainIssues,
      );
      const unchecked = uncheckedMatch(signature, match, verdict, scope.release);
      const contradictedBy =
        settingThatRulesOutIssue(signature, all, evidence) ?? modeThatRulesOutIssue(signature, scope.mode);
      return { signature, match, verdict, unchecked, contradictedBy };
    });
}

/**
 * Whether a line keeps repeating for longer than a restart or an election can explain. The healthy clusters in
 * golden/scenarios repeat a line for up to a minute after either.
 */
function outlastsElection({ match: { isRepeating, episodes } }: Symptom): boolean {
  return isRepeating && episodes.some(({ atMs, lastMs }) => lastMs! - atMs! > 60_000);
}

function isHarmless({ signature, match, verdict }: Symptom): boolean {
  const isUnusual =
    signature.transient !== undefined && match.episodes.some((episode) => episode.hasUnexpectedException);
  const isNotice = signature.impact === 'notice' && !match.isRepeating && !isUnusual;
  return isNotice || match.course === 'side effect' || verdict.shown?.harmless === true;
}

function withConsequences(symptoms: readonly Symptom[], all: readonly Finding[]): RootCause[] {
  const byId = new Map(symptoms.map((symptom) => [symptom.signature.id, symptom]));
  const rootOf = (symptom: Symptom, chain: readonly Symptom[] = [symptom]): Symptom => {
    const cause = possibleCausesOf(symptom, byId).find((cause) => !chain.includes(cause) && canCause(cause, symptom));
    return cause === undefined ? symptom : rootOf(cause, [...chain, cause]);
  };
  return Array.from(
    Map.groupBy(symptoms, (symptom) => rootOf(symptom)),
    ([root, ofRoot]) => {
      const hasOtherReason = isOverruledByResponse(root) || (isHarmless(root) && root.signature.impact !== 'notice');
      const findings = hasOtherReason ? [] : findingsOf(root, all);
      const consequences = ofRoot.filter((symptom) => symptom !== root);
      return { ...root, certainty: certaintyOf(root, findings), consequences, findings };
    },
  );
}

/**
 * Returns the other symptoms that may have caused this one. For a vague line, the exception in its own log entry takes
 * precedence over anything else in the logs.
 */
function possibleCausesOf({ signature, match }: Symptom, byId: ReadonlyMap<string, Symptom>): Symptom[] {
  const known = (ids: readonly string[]) =>
    ids.flatMap((id) => byId.get(id) ?? []).filter((related) => !match.isAnswered || !isSilence(related));
  const usual = known(signature.follows);
  // Use only the signature's `follows` list for a specific line, and for a failed start. A failed start is followed by
  // secondary exceptions, which would hide the real reason.
  if (signature.impact === 'start' || (signature.vague !== true && signature.unreachable !== true)) return usual;
  // Collect the symptoms that matched further down in the same log entry. An entry is reported as a single finding,
  // even if the exception below its first line is also vague.
  const below = known(match.episodes[0]!.below ?? []).filter(
    (related) =>
      !isHarmless(related) &&
      !related.signature.follows.includes(signature.id) &&
      match.episodes.every((episode) => episode.below?.includes(related.signature.id)),
  );
  if (signature.vague !== true) return [...usual, ...below.filter((related) => related.signature.vague !== true)];
  if (match.episodes.every(({ hasUnknownReason }) => hasUnknownReason)) return [];
  const nested = known([...new Set(match.episodes.flatMap(({ beside }) => [...beside]))]);
  const precise = nested.filter((related) => related.signature.vague !== true && !isHarmless(related));
  return [...usual.filter((related) => precise.includes(related)), ...precise, ...below, ...usual];
}

/** Whether the symptom is that a server did not respond. */
function isSilence({ signature, match }: Symptom): boolean {
  return signature.unreachable === true && !match.isAnswered;
}

/**
 * Whether the timing allows the first symptom to have caused the second. A cause is assumed to persist unless a log
 * line shows its end, because a wrong setting is logged once at startup but has lasting effects.
 */
function canCause({ match: cause }: Symptom, { match: consequence }: Symptom): boolean {
  if (cause.atMs === null || consequence.lastMs === null) return true;
  const isOver = cause.course === 'ended' && consequence.lastMs > cause.lastMs! + clusterSettlingMs;
  return !isOver && consequence.lastMs >= cause.atMs - relatedMs;
}

/**
 * Returns the doctor's findings that explain a symptom. Many mistakes can make a connection fail, so a vague line about
 * an address is explained only by findings that mention that address.
 */
function findingsOf({ signature: { rules, vague }, match, verdict }: Symptom, all: readonly Finding[]): Finding[] {
  if (verdict.finding !== undefined) return [verdict.finding];
  const address = vague === true ? match.values.address : undefined;
  const ofAddress = all
    .filter(({ text }) => address === undefined || text.includes(address.replace(/:\d+$/, '')))
    .filter(({ severity }) => severity !== 'note')
    .filter(({ rule, caseName }) => rules.some((id) => id === rule.id || id === `${rule.id}/${caseName}`));
  return [...new Set(ofAddress.map((finding) => finding.follows ?? finding))];
}

/**
 * Whether the doctor found a configuration error that produces the symptom. A vague line from a running process is too
 * weak evidence for this, unless it names an address.
 */
function isConfirmed({ signature: { vague, impact }, match }: Symptom, findings: readonly Finding[]): boolean {
  const isLinked = vague !== true || impact === 'start' || match.values.address !== undefined;
  return isLinked && findings.some(({ severity }) => severity === 'error');
}

function certaintyOf(symptom: Symptom, findings: readonly Finding[]): Certainty {
  const { signature, match, verdict } = symptom;
  if (isHarmless(symptom)) return 'harmless';
  if (match.course === 'ended') return 'ended';
  if (symptom.contradictedBy !== null) return 'possible';
  if (isConfirmed(symptom, findings) && match.course !== 'settling') return 'likely';
  if (symptom.unchecked !== null || signature.impact === 'notice' || isOverruledByResponse(symptom)) return 'possible';
  const hasOneReason =
    signature.candidates.length > 0 ? verdict.shown !== null : !signature.vague && !signature.ambiguous;
  return hasOneReason && match.course === 'open' ? 'likely' : 'possible';
}

/**
 * Orders root causes, most likely first: current before ended, confirmed before unconfirmed, and specific before vague.
 * Ties are decided by impact, then in favor of known issues, then by the number of consequences, recency and frequency.
 */
function compareByLikelihood(a: RootCause, b: RootCause): number {
  const keysOf = (root: RootCause) => [
    Number(root.certainty === 'ended'),
    Number(root.contradictedBy !== null),
    Number(root.match.course === 'settling'),
    Number(!isConfirmed(root, root.findings)),
    Number(root.signature.impact === 'notice'),
    Number(root.signature.vague === true && root.verdict.shown === null),
    Math.min(...[root, ...root.consequences].map(({ signature }) => faultImpacts.indexOf(signature.impact))),
    Number(knownIssuesOfSymptom(root).length === 0),
    -root.consequences.length,
    -(root.match.lastMs ?? 0),
    -root.match.count,
  ];
  const others = keysOf(b);
  return keysOf(a).reduce((order, key, i) => order || key - others[i]!, 0);
}
