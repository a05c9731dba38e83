import type { LogEvidence, SignatureMatch } from '../input/evidence.ts';
import { firstIndex } from '../timeline/time-search.ts';
import type { LogTimeline } from '../timeline/timeline.ts';
import { impacts, type LogLineSignature } from './signatures.ts';

export interface Symptom {
  readonly signature: LogLineSignature;
  readonly match: SignatureMatch;
}

/** A symptom that no other explains, with those that it explains. */
export interface RootCause extends Symptom {
  readonly consequences: readonly Symptom[];
}

export interface Ranking {
  /** The causes, most likely first. */
  readonly causes: readonly RootCause[];
  /** Harmless lines, and the side effects of failovers. */
  readonly notices: readonly RootCause[];
}

const minuteMs = 60_000;
/** A symptom that ended more than this long before another began is not its consequence. */
const relatedMs = 60 * minuteMs;
/** Connection failures are normal within this time of a start or an election. */
const settlingMs = 2 * minuteMs;
/** Clients and slaves ask the NameServers for new addresses at this interval. */
const routeRefreshMs = 30_000;
/** A symptom has stopped if the logs continue this long without it. */
const quietMs = 5 * minuteMs;

export function rankCauses({ matches, unexplained, formats }: LogEvidence, timeline: LogTimeline): Ranking {
  const hasLoss = timeline.otherLosses.length > 0 || timeline.groups.some(({ losses }) => losses.length > 0);
  const hasMore =
    formats.size > 0 || unexplained.ERROR.size > 0 || [...matches.keys()].some(({ lastResort }) => !lastResort);
  const symptoms = [...matches]
    .map(([signature, match]) => ({ signature, match }))
    .filter(({ signature }) => hasLoss || signature.onlyAfterLoss !== true)
    .filter(({ signature }) => !hasMore || signature.lastResort !== true);
  const isSideEffect = sideEffectTest(timeline);
  const isHarmless = ({ signature, match }: Symptom) =>
    signature.impact === 'notice' || (signature.transient === true && isSideEffect(match));
  const roots = withConsequences(symptoms).sort(byLikelihood);
  const isNotice = (root: RootCause) => isHarmless(root) && root.consequences.every(isHarmless);
  const causes = roots.filter((root) => !isNotice(root));
  const notices = roots.filter(isNotice);
  // Report harmless lines as causes only if the logs show nothing else.
  const hasMasters = timeline.groups.some(({ terms, fixed }) => terms.length > 0 || fixed !== null);
  const hasNothingElse = causes.length === 0 && !hasMasters && unexplained.ERROR.size === 0;
  return hasNothingElse ? { causes: notices, notices: [] } : { causes, notices };
}

function withConsequences(symptoms: readonly Symptom[]): RootCause[] {
  const byId = new Map(symptoms.map((symptom) => [symptom.signature.id, symptom]));
  // `follows` has no cycles: a test checks the catalogue.
  const rootOf = (symptom: Symptom): Symptom => {
    const causes = symptom.signature.follows.flatMap((id) => byId.get(id) ?? []);
    const cause = causes.find(({ match }) => canCause(match, symptom.match));
    return cause === undefined ? symptom : rootOf(cause);
  };
  return [...Map.groupBy(symptoms, rootOf)].map(([root, all]) => {
    return { signature: root.signature, match: root.match, consequences: all.filter((symptom) => symptom !== root) };
  });
}

/** A wrong setting is logged once at startup but has lasting effects, so only the cause's start time is checked. */
function canCause(cause: SignatureMatch, consequence: SignatureMatch): boolean {
  return cause.atMs === null || consequence.lastMs === null || consequence.lastMs >= cause.atMs - relatedMs;
}

/** Specific before vague, then by the worst impact, the number of consequences, recency and frequency. */
function byLikelihood(a: RootCause, b: RootCause): number {
  const worst = (root: RootCause) =>
    Math.min(...[root, ...root.consequences].map(({ signature }) => impacts.indexOf(signature.impact)));
  return (
    Number(a.signature.vague ?? false) - Number(b.signature.vague ?? false) ||
    worst(a) - worst(b) ||
    b.consequences.length - a.consequences.length ||
    (b.match.lastMs ?? 0) - (a.match.lastMs ?? 0) ||
    b.match.count - a.match.count
  );
}

/** Whether a symptom occurred only around starts and failovers, and has stopped. */
function sideEffectTest({ groups, starts, endMs }: LogTimeline): (match: SignatureMatch) => boolean {
  const moment = ({ atMs }: { readonly atMs: number }) => ({ fromMs: atMs, toMs: atMs });
  const recoveries = [
    ...groups.flatMap(({ terms }) => terms.slice(1).map(moment)),
    ...groups.flatMap(({ setChanges }) => setChanges.map(moment)),
    ...groups
      .flatMap(({ fixed }) => fixed?.absences ?? [])
      .map(({ atMs, backMs }) => ({ fromMs: atMs, toMs: backMs ?? Infinity })),
  ];
  const stoppedMs = recoveries.reduce((max, { toMs }) => Math.max(max, toMs + routeRefreshMs), endMs - quietMs);
  const spans = [...recoveries, ...starts.map(moment)].sort((a, b) => a.fromMs - b.fromMs);
  for (let i = 1; i < spans.length; i++) spans[i]!.toMs = Math.max(spans[i]!.toMs, spans[i - 1]!.toMs);
  const isNear = (atMs: number) => {
    const last = spans[firstIndex(spans, ({ fromMs }) => fromMs > atMs + settlingMs) - 1];
    return last !== undefined && atMs <= last.toMs + settlingMs;
  };
  return ({ minutes, lastMs }) =>
    minutes !== null && lastMs! <= stoppedMs && [...minutes].every((minute) => isNear(minute * minuteMs));
}
