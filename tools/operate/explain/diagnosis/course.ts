// Classifies a symptom by its timing and by later log lines: as a harmless side effect, as ended, or as ongoing.
import type { Episode } from '../input/episodes.ts';
import type { LogEvidence, MarkLine } from '../input/evidence.ts';
import type { LogOccurrences, QuotedLine } from '../input/quote.ts';
import { normalizeReasonLine } from '../input/reasons.ts';
import { DisturbedPeriods, clusterSettlingMs } from '../timeline/disturbances.ts';
import type { LogLineSignature } from './signatures.ts';

/**
 * How a symptom developed over time.
 * - `side effect`: healthy clusters log it too, it occurred only around starts, stops and elections, and it has
 *   stopped.
 * - `ended`: a later line of the same process shows that the fault is over.
 * - `settling`: it occurred only around starts, stops and elections, and the logs end too soon to tell whether it
 *   stops.
 * - `brief`: a healthy cluster may log it too, and the input does not show that it lasts.
 * - `open`: nothing shows that it is harmless or has ended.
 */
export type SymptomCourse = 'side effect' | 'ended' | 'settling' | 'brief' | 'open';

/** The occurrences of one signature. Only the episodes with the most serious `SymptomCourse` are included. */
export interface SignatureMatch extends LogOccurrences {
  readonly course: SymptomCourse;
  readonly episodes: readonly Episode[];
  /** The values captured from the earliest log entry. */
  readonly values: Readonly<Record<string, string>>;
  /** One example of each kind of exception or response in later entries, unless `places` already quotes that kind. */
  readonly laterReasons: readonly QuotedLine[];
  /** True if every episode quotes a response, which proves that the remote server was reachable. */
  readonly isAnswered: boolean;
  /** True if the line is too frequent to be dismissed as one that healthy clusters log. */
  readonly isRepeating: boolean;
  /** The line that shows that the fault is over; null unless `course` is `ended`. */
  readonly endedBy: MarkLine | null;
}

/** Clients and slaves ask the NameServers for new addresses at this interval. */
const routeRefreshMs = 30_000;
/** A symptom has stopped if the logs continue this long without it. */
const quietMs = 5 * 60_000;
/**
 * A symptom is ongoing if it still recurs at the end of the logs, has at least `recurringMin` entries, and has
 * continued for `recurringMs` after the last recovery.
 */
const recurringMin = 5;
const recurringMs = 10_000;
/** A line counts as repeating if one process logs it in this many separate episodes. */
const returnsMin = 3;
/**
 * A broker retries its start every 5 s, so more attempts than this mean that the fault has lasted longer than
 * `clusterSettlingMs`.
 */
const settlingAttempts = clusterSettlingMs / 5000;
const laterReasonsMax = 5;

export class SymptomCourseClassifier {
  readonly #evidence: LogEvidence;
  readonly #disturbances: DisturbedPeriods;
  readonly #endMs: number;
  /** The time at which each process last began to start. */
  readonly #beganMs = new Map<string, number>();

  constructor(evidence: LogEvidence) {
    this.#evidence = evidence;
    this.#disturbances = new DisturbedPeriods(evidence);
    for (const { what, process, atMs } of evidence.facts)
      if (what === 'begins') this.#beganMs.set(process, Math.max(atMs, this.#beganMs.get(process) ?? atMs));
    this.#endMs = [...evidence.activity.values()].reduce((max, { lastMs }) => Math.max(max, lastMs), -Infinity);
  }

  /**
   * Summarizes the episodes of a signature. Only those with the most serious course are kept, so that the line quoted
   * for a fault does not come from a clean restart.
   */
  matchOf(signature: LogLineSignature, all: readonly Episode[]): SignatureMatch {
    const byCourse = Map.groupBy(all, (episode) => this.#courseOf(signature, episode));
    const found = (['open', 'settling', 'ended', 'side effect'] as const).find((course) => byCourse.has(course))!;
    const episodes = byCourse.get(found)!.sort((a, b) => (a.atMs ?? Number.MAX_VALUE) - (b.atMs ?? Number.MAX_VALUE));
    const [{ atMs, places, values }] = episodes as [Episode];
    const last = episodes.reduce((a, b) => ((b.lastMs ?? -Infinity) > (a.lastMs ?? -Infinity) ? b : a));
    const isBrief = found === 'open' && signature.transient !== undefined && !outlastsSettlingTime(signature, episodes);
    const count = episodes.reduce((sum, episode) => sum + episode.count, 0);
    return {
      course: isBrief ? 'brief' : found,
      episodes,
      count,
      atMs,
      lastMs: last.lastMs,
      places,
      values,
      laterReasons: reasonsBeyond(places, episodes),
      isAnswered: episodes.every(({ reply }) => reply === 'answered'),
      isRepeating: found !== 'side effect' && this.#repeats(signature, episodes),
      endedBy: found === 'ended' ? this.#endOf(signature, last)! : null,
    };
  }

  #repeats(signature: LogLineSignature, episodes: readonly Episode[]): boolean {
    // Healthy clusters log many notices all day, so a notice counts as repeating only if it should be transient but
    // persists.
    if (signature.impact === 'notice') {
      const undisturbed = episodes.filter(
        ({ atMs, lastMs }) => atMs !== null && !this.#disturbances.covers(atMs, lastMs!),
      );
      return signature.transient !== undefined && outlastsSettlingTime(signature, undisturbed);
    }
    const byProcess = [...Map.groupBy(episodes, ({ process, values }) => `${process} ${values.address}`).values()];
    const isFrequent = ({ count, attempts }: Episode) => Math.max(count, attempts) >= recurringMin;
    return episodes.some(isFrequent) || byProcess.some(({ length }) => length >= returnsMin);
  }

  #courseOf(signature: LogLineSignature, episode: Episode): Exclude<SymptomCourse, 'brief'> {
    const { atMs, lastMs } = episode;
    if (atMs === null || lastMs === null || signature.impact === 'notice') return 'open';
    const isEnded = this.#endOf(signature, episode) !== undefined;
    // A line near a failover is harmless only if healthy clusters log it too, because some such lines are the only sign
    // of lost messages.
    if (!occursWhenHealthy(signature, episode)) return isEnded ? 'ended' : 'open';
    const isNear = this.#disturbances.covers(atMs, lastMs);
    if (isEnded) return isNear || lastMs - atMs <= clusterSettlingMs ? 'side effect' : 'ended';
    if (!isNear) return 'open';
    return this.#hasStopped(signature, episode) ? 'side effect' : 'settling';
  }

  #hasStopped({ until, tolerated = 0 }: LogLineSignature, { process, atMs, lastMs, count }: Episode): boolean {
    const lengthMs = lastMs! - atMs!;
    const sinceMs = this.#endMs - lastMs!;
    if (sinceMs >= quietMs || count <= tolerated) return true;
    // If the signature defines a line that ends the fault (`until`), do not count the process's own restart as a
    // recovery, because the fault may have recurred after it.
    const lastRecoveryMs = this.#disturbances.lastRecoveryMs(until === undefined ? null : process);
    const isRecurring = count >= recurringMin && lastMs! - Math.max(atMs!, lastRecoveryMs) >= recurringMs;
    if (isRecurring && sinceMs <= (2 * lengthMs) / (count - 1) + 1000) return false;
    return lastMs! <= lastRecoveryMs + routeRefreshMs;
  }

  #endOf({ impact, until }: LogLineSignature, { process, lastMs, lastLine, values }: Episode): MarkLine | undefined {
    if (lastMs === null) return undefined;
    // A startup fault ends only with a later start. A server that completes the same start despite the fault still has
    // it.
    const isStartedAgain = impact === 'start' && (this.#beganMs.get(process) ?? -Infinity) > lastMs;
    const isLater = ({ atMs, place }: MarkLine) =>
      atMs === lastMs && place.file === lastLine?.file ? place.line >= lastLine.line : atMs !== null && atMs >= lastMs;
    return (until ?? (isStartedAgain ? ['started'] : []))
      .flatMap((id) => Array.from(this.#evidence.marks.get(id)?.values() ?? []))
      .filter(({ values: { address } }) => address === undefined || (values.address ?? address).includes(address))
      .find((mark) => mark.process === process && isLater(mark));
  }
}

/**
 * Whether healthy clusters are known to log such an episode. Many lines are logged for any exception, so having seen a
 * line in a healthy cluster says nothing about that line with an unexpected exception.
 */
function occursWhenHealthy({ transient }: LogLineSignature, { attempts, hasUnexpectedException }: Episode): boolean {
  return transient === 'seen' && attempts <= settlingAttempts && !hasUnexpectedException;
}

function reasonsBeyond(quoted: readonly QuotedLine[], episodes: readonly Episode[]): QuotedLine[] {
  const byKind = Map.groupBy(
    episodes.flatMap(({ reasons }) => Array.from(reasons.values())),
    ({ text }) => normalizeReasonLine(text),
  );
  for (const { text } of quoted) byKind.delete(normalizeReasonLine(text));
  return Array.from(byKind.values(), ([first]) => first!).slice(0, laterReasonsMax);
}

/**
 * Whether a fault lasted longer than `clusterSettlingMs`. If the signature names lines that end the fault (`until`), it
 * lasts from a process's first episode to its last. Otherwise each episode is measured separately.
 */
function outlastsSettlingTime({ until }: LogLineSignature, episodes: readonly Episode[]): boolean {
  if (episodes.some(({ attempts }) => attempts > settlingAttempts)) return true;
  const timed = episodes.filter(({ atMs }) => atMs !== null);
  const stretches =
    until === undefined
      ? timed.map((episode) => [episode])
      : [...Map.groupBy(timed, ({ process }) => process).values()];
  return stretches.some((stretch) => stretch.at(-1)!.lastMs! - stretch[0]!.atMs! > clusterSettlingMs);
}
