// Finds the sequences of lines that known causes of message loss leave behind.
import { satisfies } from 'semver';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { lossTraces, type TraceStep } from '../../../model/known-issues/traces.ts';
import type { LogEvent, LogEvidence } from '../input/evidence.ts';
import type { TimedLine } from '../input/mark-history.ts';
import type { QuotedLine } from '../input/quote.ts';
import type { LogTimeline } from '../timeline/timeline.ts';

/**
 * The first occurrence, in the logs of one process, of a trace: the sequence of log lines that a known cause of message
 * loss leaves behind.
 */
export interface FoundLossTrace {
  readonly issue: KnownIssue;
  readonly text: string;
  readonly atMs: number | null;
  readonly places: readonly QuotedLine[];
}

type LinesOf = (mark: string) => readonly TimedLine[];

/**
 * Searches the logs of each process for the line sequences that known causes of message loss leave behind.
 * @param release the cluster's release, or null to search for the issues of all releases
 */
export function findLossTraces(
  { history, facts, settings }: LogEvidence,
  timeline: LogTimeline,
  release: string | null,
): FoundLossTrace[] {
  const losses = [...timeline.otherLosses, ...timeline.groups.flatMap((group) => group.losses)];
  const quoted = new Set(losses.flatMap(({ places }) => places));
  const factsByProcess = Map.groupBy(facts, ({ process }) => process);
  return [...history.lines].flatMap(([process, byMark]) => {
    const processMarks = truncationMarks(factsByProcess.get(process) ?? [], quoted);
    const linesOf: LinesOf = (mark) => (processMarks[mark] ?? byMark.get(mark) ?? []).toSorted(compare);
    return lossTraces().flatMap(({ issue: id, text, steps, within }) => {
      const limitMs = within && Number(settings.get(process)?.fields.get(within.setting)?.value ?? within.defaultMs);
      const lines = sequencesOf(steps, linesOf).find(
        (sequence) => limitMs === undefined || elapsedMs(sequence[0]!, sequence.at(-1)!) <= limitMs,
      );
      if (lines === undefined) return [];
      const issue = knownIssues().find((issue) => issue.id === id)!;
      if (release !== null && !satisfies(release, issue.affected)) return [];
      return [{ issue, text, atMs: lines.at(-1)!.atMs, places: lines.map(({ place }) => place) }];
    });
  });
}

/**
 * Returns the lines of the two marks that are derived from log truncations: `truncated` and
 * `truncation-undone`.
 * @param ofLosses the lines that the timeline quotes as evidence that data was removed
 */
function truncationMarks(facts: readonly LogEvent[], ofLosses: ReadonlySet<QuotedLine>): Record<string, TimedLine[]> {
  const ends = facts.filter(({ what }) => what === 'logEnds').sort(compare);
  return {
    truncated: facts.filter(({ what, place }) => what === 'cutAt' && ofLosses.has(place)),
    'truncation-undone': ends.filter(
      ({ words }, i) => words.end === ends[i - 1]?.words.end && ofLosses.has(ends[i - 1]!.place),
    ),
  };
}

function linesOfStep({ mark, notAfter }: TraceStep, linesOf: LinesOf): readonly TimedLine[] {
  if (notAfter === undefined) return linesOf(mark);
  const ignored = sequencesOf(
    [
      { mark: notAfter.mark, unless: [] },
      { mark, unless: [notAfter.unless] },
    ],
    linesOf,
  );
  return linesOf(mark).filter((line) => !ignored.some((sequence) => sequence.includes(line)));
}

function sequencesOf([first, ...rest]: readonly TraceStep[], linesOf: LinesOf): TimedLine[][] {
  const starts = first === undefined ? [] : linesOfStep(first, linesOf).map((line) => [line]);
  return rest.reduce((sequences, step) => extendSequences(sequences, step, linesOf), starts);
}

/**
 * Extends the partial sequences by one step. Each line that matches the step is appended to the latest sequence that
 * ends before it, if the step's conditions allow that.
 */
function extendSequences(sequences: readonly TimedLine[][], step: TraceStep, linesOf: LinesOf): TimedLine[][] {
  const { withinSeconds, unless } = step;
  const obstacles = unless.flatMap(linesOf);
  return linesOfStep(step, linesOf).flatMap((line) => {
    const sequence = sequences.findLast((sequence) => compare(sequence.at(-1)!, line) <= 0);
    if (sequence === undefined) return [];
    const previous = sequence.at(-1)!;
    const isInTime = withinSeconds === undefined || elapsedMs(previous, line) <= withinSeconds * 1000;
    const isBetween = (other: TimedLine) => compare(previous, other) < 0 && compare(other, line) < 0;
    return isInTime && !obstacles.some(isBetween) ? [sequence.concat(line)] : [];
  });
}

/**
 * Returns the time between two lines, or NaN if either has no timestamp, so that every comparison with the result is
 * false.
 */
const elapsedMs = (from: TimedLine, to: TimedLine) => (to.atMs ?? Number.NaN) - (from.atMs ?? Number.NaN);

/**
 * Orders lines by time. Most logs have timestamps in whole seconds, so lines with the same timestamp can be ordered
 * only if they are in the same file.
 */
function compare(a: TimedLine, b: TimedLine): number {
  const ms = elapsedMs(b, a);
  return a.place.file === b.place.file ? ms || a.place.line - b.place.line : ms;
}
