// Finds the sequences of lines that known causes of message loss leave behind.
import { satisfies } from 'semver';
import { type KnownIssue, knownIssues } from '../../../model/known-issues/known-issue.ts';
import { lossTraces, type TraceStep } from '../../../model/known-issues/traces.ts';
import type { LogEvent, LogEvidence } from '../input/evidence.ts';
import type { TimedLine } from '../input/mark-history.ts';
import type { QuotedLine } from '../input/quote.ts';
import type { LogTimeline } from '../timeline/timeline.ts';

/** The first occurrence of a trace in the logs of one process. */
export interface FoundTrace {
  readonly issue: KnownIssue;
  readonly text: string;
  readonly atMs: number | null;
  readonly places: readonly QuotedLine[];
}

type LinesOf = (mark: string) => readonly TimedLine[];

/** @param release null to search for the issues of all releases */
export function findTraces(
  { history, facts, settings }: LogEvidence,
  timeline: LogTimeline,
  release: string | null,
): FoundTrace[] {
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

/** @param ofLosses the lines with which the timeline shows that data was removed */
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
  return rest.reduce((sequences, step) => extended(sequences, step, linesOf), starts);
}

/** Appends each line of a step to the latest sequence before it, if the conditions of the step allow that. */
function extended(sequences: readonly TimedLine[][], step: TraceStep, linesOf: LinesOf): TimedLine[][] {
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

/** NaN if a line has no time, so that no comparison holds. */
const elapsedMs = (from: TimedLine, to: TimedLine) => (to.atMs ?? Number.NaN) - (from.atMs ?? Number.NaN);

/** Most logs have whole seconds, so lines of one time are ordered only if they are in the same file. */
function compare(a: TimedLine, b: TimedLine): number {
  const ms = elapsedMs(b, a);
  return a.place.file === b.place.file ? ms || a.place.line - b.place.line : ms;
}
