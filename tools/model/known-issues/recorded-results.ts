// matrix/results/<release>.ndjson holds the results of scenarios on one Apache release, one JSON value per line. A line
// with `run` describes a run, and the lines up to the next such line are its results. If a run is published again, its
// `run` line is repeated. record-lines.ts describes retractions and corrections. reference.ndjson has the same format,
// for the reference server.
//
// The results page, the track record, the evidence for each known issue and the comparison in reports are derived from
// these files.
import { globSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { precomputed } from '../../base/input/precomputed.ts';
import { memoizeByIdentity } from '../../base/memoized.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { sortNewestFirst } from './apache-releases.ts';
import { buildSchemaFields, isStock } from './builds.ts';
import {
  appendRecords,
  withErrorLocation,
  recordChangesToAppend,
  isRetracted,
  type RecordLine,
  recordLines,
} from './record-lines.ts';

const runLine = z.strictObject({
  /**
   * Why the run was made. `suite`: a run with the final audit, for the results page. `proof`: a run of one issue's
   * scenario without the final restarts, for the track record.
   */
  purpose: z.enum(['suite', 'proof']),
  /** The start time. A `proof` run may have only a date. */
  started: z.union([z.iso.datetime(), z.iso.date()]),
  /** The value of `--target`. */
  target: z.string().optional(),
  /** Set if only this role ran the release in the file's name, while the other roles ran `target`. */
  role: z.string().optional(),
  ...buildSchemaFields,
  profile: z.string().optional(),
  seed: z.int().optional(),
  hardware: z.string().optional(),
  minutes: z.number().optional(),
});

const verdict = z.enum(['pass', 'deviates', 'fail', 'inconclusive', 'unsupported']);

const resultLine = z.strictObject({
  /** The id of a scenario. A `proof` run may use the id of an outline for all of its rows. */
  scenario: z.string(),
  /** The hash of the scenario's steps, files and profile. Absent if its text is unknown. */
  hash: z.string().optional(),
  /** The releases of the servers that ran. If absent, the release in the file's name is assumed to be among them. */
  releases: z.array(z.string()).optional(),
  verdict,
  /** The verdict of the steps, without the final audit. */
  steps: verdict.optional(),
  /**
   * Set unless `steps` is `pass`. `passed` is the number of steps that passed before the first that did not, and
   * `failed` has the numbers of the steps that failed without an explanation. Preconditions are not counted.
   */
  progress: z.strictObject({ passed: z.int(), failed: z.array(z.int()) }).optional(),
  ending: z.string().optional(),
  /** The known issues that explain failures. */
  issues: z.array(z.string()).optional(),
  /** The subset of `issues` that explain only failures of the final audit. */
  inAudit: z.array(z.string()).optional(),
  /** The known issues that the final audit noted without failing the scenario. */
  noted: z.array(z.string()).optional(),
  /** Whether acknowledged messages were lost. Absent if none were. */
  loss: z.enum(['yes', 'unknown']).optional(),
  /**
   * What was lost, and the step or final restart (`ending`) that detected it. If neither is given, the final audit
   * detected it.
   */
  losses: z
    .array(
      z.strictObject({
        kind: z.string(),
        count: z.int().optional(),
        step: z.int().optional(),
        ending: z.string().optional(),
      }),
    )
    .optional(),
  /** True if messages were missing and no known issue explains it, although it was not proven that they were lost. */
  missing: z.literal(true).optional(),
  /** The scenario failed, but not when it was rerun alone. */
  flaky: z.literal(true).optional(),
  /** The number of lost messages whose loss the cluster's settings permit. */
  allowed: z.int().optional(),
  /**
   * The failures that no known issue explains, each with its kind, the check or wait that failed, and where in the
   * scenario it occurred.
   */
  findings: z.array(z.string()).optional(),
  /** The failures that known issues explain, in the same form. */
  credited: z.array(z.string()).optional(),
  /** Why the scenario failed, or has no result. */
  reason: z.string().optional(),
  /** The version of the judge, the code that decides the verdicts. */
  judge: z.int().optional(),
  /**
   * For an upgrade scenario, a digest of what the verbs (step types) of its plan did, including their default
   * conditions and rollbacks.
   */
  verbs: z.string().optional(),
  /** The commit of Switchlab. */
  commit: z.string().optional(),
});

export type RecordedResult = z.output<typeof resultLine>;

export function parseRecordedResult(line: unknown): RecordedResult {
  return resultLine.parse(line);
}

export type RecordedRun = z.output<typeof runLine> & {
  readonly release: string;
  readonly results: readonly RecordedResult[];
};

const resultsFolder = path.join(projectRoot, 'matrix/results');
const cache = new Map<string, readonly RecordedRun[]>();
const stockRuns = memoizeByIdentity((all: readonly RecordedRun[]) => all.filter(isStock));

/** The recorded runs of stock releases, those of the newest release first. */
export function recordedRuns(folder = resultsFolder): readonly RecordedRun[] {
  return stockRuns(allRecordedRuns(folder));
}

/**
 * Returns all recorded runs of Apache's releases. This includes runs with fixes, whose results do not apply to a stock
 * release.
 */
export function allRecordedRuns(folder = resultsFolder): readonly RecordedRun[] {
  const read = () => readAllRuns(folder);
  return cache.getOrInsertComputed(folder, () =>
    folder === resultsFolder ? precomputed('recorded-runs', read) : read(),
  );
}

function readAllRuns(folder: string): RecordedRun[] {
  const releases = sortNewestFirst(globSync('[0-9]*.ndjson', { cwd: folder }).map((file) => path.parse(file).name));
  return releases.flatMap((release) => runsOf(release, folder));
}

/** The value that is used as the release in the records of the reference server. */
export const referenceRelease = 'reference';

/**
 * Returns the recorded runs of the reference server. They are kept separately, because their results do not apply to
 * Apache's servers.
 */
export function referenceRuns(folder = resultsFolder): readonly RecordedRun[] {
  return runsOf(referenceRelease, folder);
}

/**
 * Appends a run to the results file. If the run was recorded earlier and then resumed, the earlier results that it no
 * longer has are retracted.
 */
export function recordRun({ release, results, ...run }: RecordedRun, folder = resultsFolder): void {
  const file = path.join(folder, `${release}.ndjson`);
  const earlier = storedRuns(file).get(runKey(run));
  const changes = recordChangesToAppend(earlier?.lines ?? [], results);
  if (earlier === undefined || changes.length > 0) appendRecords(file, [{ run }, ...changes]);
  // Read the files now, because the precomputed runs lack this one.
  cache.set(folder, readAllRuns(folder));
}

interface StoredRun {
  readonly run: z.output<typeof runLine>;
  readonly lines: (RecordLine & { readonly result: RecordedResult })[];
}

const runKey = ({ started, purpose }: StoredRun['run']) => `${purpose} ${started}`;

function storedRuns(file: string): Map<string, StoredRun> {
  const runs = new Map<string, StoredRun>();
  let current: StoredRun | undefined;
  for (const line of recordLines(file))
    withErrorLocation(file, line.number, () => {
      if ('run' in line.value) {
        const run = runLine.parse(line.value.run);
        // A date alone does not identify a run.
        const key = run.started.includes('T') ? runKey(run) : String(line.number);
        current = { run, lines: runs.get(key)?.lines ?? [] };
        runs.set(key, current);
      } else if (current === undefined) throw new Error('a result must follow a run');
      else current.lines.push({ ...line, result: parseRecordedResult(line.value) });
    });
  return runs;
}

function runsOf(release: string, folder: string): RecordedRun[] {
  return [...storedRuns(path.join(folder, `${release}.ndjson`)).values()].flatMap(({ run, lines }) => {
    const results = lines.filter((line) => !isRetracted(line)).map(({ result }) => result);
    return results.length === 0 && lines.length > 0 ? [] : Object.assign(run, { release, results });
  });
}

/**
 * Whether a result applies to `release`. False if only servers of other releases ran in the scenario, such as a DLedger
 * group of the old release.
 */
export function isResultOfRelease(release: string, { releases }: RecordedResult): boolean {
  return release === referenceRelease || (releases?.includes(release) ?? true);
}

/** The known issues that showed in a result, in a step or in the final audit. */
export function issuesShownBy({ issues = [], noted = [] }: RecordedResult): string[] {
  return [...issues, ...noted];
}

export function showsIssue(result: RecordedResult, id: string): boolean {
  return issuesShownBy(result).includes(id);
}
