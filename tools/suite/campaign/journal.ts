import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gravity } from '../report/reason.ts';
import type { Cause, CauseKey } from './cause.ts';
import { type CostOfMaster, costsIn } from './cost.ts';
import { presentCause } from './former-causes.ts';
import type { ScheduleRun } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { oldAction, oldFindingCheck } from '../report/old-formats.ts';
import { type Action, stepText } from './action.ts';

/** So many schedules of one violation are run again at the most: a race of the servers is steady in none. */
const unsteadyMost = 5;

/** One line of `played.ndjson`: what a schedule came to. */
export interface JournalEntry {
  readonly schedule: Schedule;
  readonly verdict: string;
  readonly cause: Cause | null;
  readonly masters: readonly CostOfMaster[];
}

/** A violation that no known issue explains. */
export interface Finding {
  readonly cause: string;
  readonly key?: CauseKey;
  /** The violated invariant; null for another kind of failure. */
  readonly check: string | null;
  /** The smallest schedule that showed it so far. */
  readonly schedule: Schedule;
  /** Of its last runs, so many showed it; none before it was run again. */
  readonly shown: number;
  readonly plays: number;
  /** Nothing smaller is to be tried any more. */
  readonly isExamined: boolean;
  /** While no schedule shows it in most runs: those that were run again. */
  readonly unsteady?: readonly Schedule[];
  /** What the first run left, below the folder of the campaign. */
  readonly evidence: string;
  /** Likewise, a scenario and the draft of a report; there once it has shown again. */
  readonly folder: string;
}

/** Of a campaign without a name. Runs whose names begin with the time are removed when there are many. */
export function campaignName(begins: Date): string {
  return `campaign-${begins.toISOString().replaceAll(/[:.]/g, '-')}`;
}

/** What a campaign knows, in its folder: started again with the same name, it resumes from there. */
export class Journal {
  readonly folder: string;
  readonly entries: JournalEntry[];
  findings: readonly Finding[];
  readonly #entriesFile: string;
  readonly #findingsFile: string;

  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    this.#entriesFile = path.join(folder, 'played.ndjson');
    this.#findingsFile = path.join(folder, 'findings.json');
    this.entries = existsSync(this.#entriesFile) ? linesIn(this.#entriesFile) : [];
    this.findings = existsSync(this.#findingsFile) ? findingsIn(this.#findingsFile) : [];
  }

  add(runs: readonly ScheduleRun[]): void {
    for (const { schedule, scenario, cause } of runs) {
      const entry = { schedule, verdict: scenario.verdict, cause, masters: costsIn(scenario.observations) };
      this.entries.push(entry);
      appendFileSync(this.#entriesFile, `${JSON.stringify(entry, toStored)}\n`);
    }
  }

  /** The runs, each failure with the text under which this journal knows its key. Findings are then compared by that text. */
  labelled(runs: readonly ScheduleRun[]): ScheduleRun[] {
    const known = [...this.entries, ...runs].flatMap(({ cause }) => cause ?? []);
    const stored = this.findings.map(({ cause: text, key }) => ({ text, key }));
    return runs.map((run) => {
      if (run.cause?.key === undefined) return run;
      const { key } = run.cause;
      const { text } = [...stored, ...known].find((one) => isDeepStrictEqual(one.key, key))!;
      return Object.assign({}, run, { cause: { ...run.cause, text } });
    });
  }

  /** The gravest finding that is to be examined. */
  get next(): Finding | undefined {
    const rank = ({ check }: Finding) => gravity({ broken: check === null ? [] : [{ check }] });
    const open = this.findings.filter((finding) => !finding.isExamined || this.untried(finding) !== undefined);
    return open.toSorted((a, b) => rank(a) - rank(b))[0];
  }

  /** Of an unsteady finding: the schedule with the fewest actions that showed it too, and was not run again. */
  untried({ cause, unsteady }: Finding): Schedule | undefined {
    if (unsteady === undefined || unsteady.length >= unsteadyMost) return undefined;
    const isNew = (schedule: Schedule) => !unsteady.some((tried) => isDeepStrictEqual(tried, schedule));
    const showing = this.entries.filter((one) => one.cause?.text === cause).map(({ schedule }) => schedule);
    return showing.filter(isNew).toSorted((a, b) => a.actions.length - b.actions.length)[0];
  }

  /** Notes each violation that is neither known nor noted, and returns the run with the fewest actions that shows it. */
  noteNew(runs: readonly ScheduleRun[]): readonly ScheduleRun[] {
    const shortestFirst = runs.toSorted((a, b) => a.schedule.actions.length - b.schedule.actions.length);
    return shortestFirst.filter(({ cause, schedule, scenario, runFolder }) => {
      if (cause === null || cause.isKnown || this.findings.some((finding) => finding.cause === cause.text))
        return false;
      const evidence = path.relative(this.folder, path.join(runFolder, scenario.evidence ?? ''));
      const folder = `violation-${this.findings.length + 1}`;
      this.note({
        cause: cause.text,
        ...(cause.key && { key: cause.key }),
        check: cause.check ?? null,
        schedule,
        shown: 0,
        plays: 0,
        isExamined: false,
        evidence,
        folder,
      });
      return true;
    });
  }

  /** Takes the place of what was known of the same cause. */
  note(finding: Finding): void {
    const isSame = ({ cause }: Finding) => cause === finding.cause;
    const at = this.findings.findIndex(isSame);
    this.findings = at < 0 ? [...this.findings, finding] : this.findings.with(at, finding);
    // Whole at any time.
    writeFileSync(`${this.#findingsFile}.new`, `${JSON.stringify(this.findings, toStored, 1)}\n`);
    renameSync(`${this.#findingsFile}.new`, this.#findingsFile);
  }
}

/** An action in the files. They also have its step, for readers; those of earlier versions have only the step. */
type StoredAction = (Action | { readonly kind?: undefined; readonly at: string | null }) & { readonly step: string };

/** The files call the actions of a schedule `acts`. */
function toStored(_key: string, value: unknown): unknown {
  if (!hasList(value, 'actions')) return value;
  const { actions, ...rest } = value as Schedule;
  return { ...rest, acts: actions.map((action) => Object.assign({ step: stepText(action) }, action)) };
}

function fromStored(_key: string, value: unknown): unknown {
  if (!hasList(value, 'acts')) return value;
  const { acts, ...rest } = value as { readonly acts: readonly StoredAction[] };
  const actionOf = ({ step, ...action }: StoredAction) =>
    action.kind === undefined ? { ...oldAction(step), at: action.at } : action;
  return { ...rest, actions: acts.map(actionOf) };
}

function hasList(value: unknown, key: string): boolean {
  return Array.isArray((value as Record<string, unknown> | null | undefined)?.[key]);
}

function findingsIn(file: string): Finding[] {
  const stored = JSON.parse(readFileSync(file, 'utf8'), fromStored) as (Omit<Finding, 'check'> & Partial<Finding>)[];
  return stored.map((finding) =>
    Object.assign(
      { check: oldFindingCheck(finding.cause) },
      finding,
      finding.key ? {} : { cause: presentCause(finding.cause) },
    ),
  );
}

function linesIn(file: string): JournalEntry[] {
  const bytes = readFileSync(file);
  // A process that was killed while writing leaves half a line at the end, and the next one would continue that line.
  const end = bytes.lastIndexOf('\n') + 1;
  truncateSync(file, end);
  const lines = bytes.toString('utf8', 0, end).split('\n').slice(0, -1);
  return lines.map((line) => withPresentCause(JSON.parse(line, fromStored) as JournalEntry));
}

function withPresentCause(entry: JournalEntry): JournalEntry {
  const { cause } = entry;
  return cause === null || cause.isKnown || cause.key
    ? entry
    : { ...entry, cause: { ...cause, text: presentCause(cause.text) } };
}
