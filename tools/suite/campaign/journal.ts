import { appendFileSync, existsSync, mkdirSync, readFileSync, renameSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failedChecksOf, hasUnexplainedMissing, haveReplicasDiverged } from '../published/failed-checks.ts';
import { lossOf, mayHaveLost } from '../report/loss.ts';
import { originOf, type RunOrigin } from '../report/origin.ts';
import type { ScenarioResult } from '../report/types.ts';
import { severityRank } from '../report/text/reason.ts';
import { type AllowedLossCounts, countAllowedLosses } from './allowed-losses.ts';
import type { FailureCause, CauseKey } from './cause.ts';
import { type FailoverCost, failoverCostsIn } from './cost.ts';
import type { LoneLossCounts } from './gate/lone-losses.ts';
import type { TimedProgress } from './progress.ts';
import type { ScheduleRun } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import type { FaultSet } from './simulated/vocabulary.ts';
import type { RoundWriteOutage } from './simulated/write-stops.ts';
import { migrateAction, migrateEntry, migrateFinding, type StoredAction } from './migration/journal.ts';
import { stepText } from './action.ts';

/**
 * The maximum number of schedules to rerun for one flaky finding. A limit is needed because no schedule reliably
 * reproduces a race in the servers.
 */
const maxFlakySchedules = 5;

/** The build and options that a simulated search tested, recorded so that its result can be published. */
export interface SimulatedOrigin extends Pick<RunOrigin, 'target' | 'series' | 'seed' | 'hardware' | 'commit'> {
  readonly faults: FaultSet;
  /** The folder of `--conf`, relative to the project. */
  readonly conf?: string;
  readonly profile?: string;
}

/** One line of `played.ndjson`: the result of a schedule. */
export interface JournalEntry extends Partial<TimedProgress> {
  readonly schedule: Schedule;
  readonly verdict: string;
  readonly cause: FailureCause | null;
  readonly masters: readonly FailoverCost[];
  readonly knownIssues?: readonly string[];
  /** The evidence folder of a failed schedule, relative to the campaign's folder. Absent if no evidence was kept. */
  readonly evidence?: string;
  /** Whether protected messages were lost. `suspected`: some were missing, but may only have been late. */
  readonly loss?: 'yes' | 'suspected' | 'unknown' | 'no';
  /** True if messages were missing and no known issue explains that. */
  readonly missing?: boolean;
  /** The checks that failed. */
  readonly failed?: readonly string[];
  readonly diverged?: boolean;
  /** The number of messages that were lost as the settings allow. */
  readonly allowed?: number;
  /** The messages counted in `allowed`, by the kind of event that lost them. */
  readonly allowedAfter?: AllowedLossCounts;
  readonly origin?: RunOrigin;
  /**
   * Present only for a simulated run. `build` is the digest of the build and its options, and `digest` is that of the
   * run's history. The `schedule` of such an entry has a seed instead of actions.
   */
  readonly simulated?: {
    readonly build: string;
    readonly digest?: string;
    /** The number of acknowledged messages that could not be checked because of a failure. */
    readonly unchecked?: number;
    /**
     * True if this schedule was compared on both builds, and the tested build was not found worse than its baseline.
     */
    readonly isInherited?: true;
    /** Present if this schedule was compared on both builds. */
    readonly loneLosses?: LoneLossCounts;
    readonly origin?: SimulatedOrigin;
    readonly stops?: readonly RoundWriteOutage[];
  };
  /** Why a simulation has no verdict. */
  readonly error?: string;
}

/** One line of `reruns.ndjson`: a run that was meant to repeat an earlier result. */
export interface Rerun
  extends Pick<JournalEntry, 'schedule' | 'verdict' | 'cause' | 'error'>,
    Pick<TimedProgress, 'startedMs' | 'endedMs'> {
  /** What was rerun: the folder name of a finding, or `replay` for a test of the simulator's determinism. */
  readonly of: string;
  readonly isSame: boolean;
}

/** What the checks of a schedule found. */
export function journalCheckResults(
  scenario: ScenarioResult,
): Required<Pick<JournalEntry, 'loss' | 'missing' | 'failed' | 'diverged' | 'allowed' | 'allowedAfter'>> {
  return {
    loss: scheduleLoss(scenario),
    missing: hasUnexplainedMissing(scenario),
    failed: failedChecksOf(scenario),
    diverged: haveReplicasDiverged(scenario),
    allowed: scenario.messages?.allowed ?? 0,
    allowedAfter: countAllowedLosses(scenario.messages?.allowances ?? []),
  };
}

export function scheduleLoss(scenario: ScenarioResult): NonNullable<JournalEntry['loss']> {
  const { answer } = lossOf(scenario);
  return answer === 'unknown' && mayHaveLost(scenario) ? 'suspected' : answer;
}

/** A violation that no known issue explains. */
export interface CampaignFinding {
  readonly cause: string;
  readonly key?: CauseKey;
  /** The violated check, or null for another kind of failure. */
  readonly check: string | null;
  /** The smallest schedule that has shown the violation so far. */
  readonly schedule: Schedule;
  /** `shown` of the last `plays` reruns reproduced the violation. Both are 0 before the first rerun. */
  readonly shown: number;
  readonly plays: number;
  readonly isExamined: boolean;
  /**
   * The symptom counts of both builds as printed, present only with `--fail-on new`. Such a finding is not shrunk,
   * because shrinking takes no account of the baseline.
   */
  readonly comparison?: readonly string[];
  /**
   * The schedules that were rerun but failed to reproduce this finding in a majority of runs. Present only for a flaky
   * finding.
   */
  readonly unsteady?: readonly Schedule[];
  /** The evidence of the first run, relative to the campaign's folder. */
  readonly evidence: string;
  /**
   * The folder for the scenario and draft bug report, relative to the campaign's. It exists once the finding has
   * reproduced.
   */
  readonly folder: string;
}

/** The default name of a campaign. It has a prefix because runs whose names start with a timestamp are pruned. */
export function campaignName(begins: Date): string {
  return `campaign-${begins.toISOString().replaceAll(/[:.]/g, '-')}`;
}

/** The state of a campaign, persisted in its folder. A campaign started again with the same name resumes from it. */
export class CampaignJournal {
  readonly folder: string;
  readonly entries: JournalEntry[];
  readonly reruns: Rerun[];
  findings: readonly CampaignFinding[];
  readonly #entriesFile: string;
  readonly #rerunsFile: string;
  readonly #findingsFile: string;

  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    this.#entriesFile = path.join(folder, 'played.ndjson');
    this.#findingsFile = path.join(folder, 'findings.json');
    this.#rerunsFile = path.join(folder, 'reruns.ndjson');
    this.entries = (linesIn(this.#entriesFile) as JournalEntry[]).map(migrateEntry);
    this.reruns = linesIn(this.#rerunsFile) as Rerun[];
    this.findings = existsSync(this.#findingsFile) ? findingsIn(this.#findingsFile) : [];
  }

  /**
   * Appends an entry for each run.
   * @param kept the runs whose evidence is kept
   */
  add(runs: readonly ScheduleRun[], kept: readonly ScheduleRun[] = []): void {
    for (const run of runs) {
      const { schedule, cutShort, scenario, cause, progress, report } = run;
      const { verdict, observations, knownIssues } = scenario;

      this.append({
        schedule: cutShort ?? schedule,
        verdict,
        cause,
        masters: failoverCostsIn(observations),
        ...progress,
        ...journalCheckResults(scenario),
        origin: originOf(report),
        ...(knownIssues && { knownIssues }),
        ...(kept.includes(run) && { evidence: this.#evidenceOf(run) }),
      });
    }
  }

  append(entry: JournalEntry): void {
    this.entries.push(entry);
    appendFileSync(this.#entriesFile, `${JSON.stringify(entry, toStored)}\n`);
  }

  addRerun(rerun: Rerun): void {
    this.reruns.push(rerun);
    appendFileSync(this.#rerunsFile, `${JSON.stringify(rerun, toStored)}\n`);
  }

  /**
   * Returns the runs, with the text of each cause replaced by the first text that was recorded for the same key. This
   * allows findings to be compared by text.
   */
  labelled(runs: readonly ScheduleRun[]): ScheduleRun[] {
    const known = [...this.entries, ...runs].flatMap(({ cause }) => cause ?? []);
    const stored = this.findings.map(({ cause: text, key }) => ({ text, key }));
    return runs.map((run) => {
      if (run.cause?.key === undefined) return run;
      const { key } = run.cause;
      const { text } = [...stored, ...known].find((finding) => isDeepStrictEqual(finding.key, key))!;
      return Object.assign({}, run, { cause: { ...run.cause, text } });
    });
  }

  /** The most severe finding that still needs examining. */
  get next(): CampaignFinding | undefined {
    const rank = ({ check }: CampaignFinding) => severityRank({ broken: check === null ? [] : [{ check }] });
    const open = this.findings.filter((finding) => !finding.isExamined || this.untried(finding) !== undefined);
    return open.toSorted((a, b) => rank(a) - rank(b))[0];
  }

  /** Returns the shortest schedule that also showed a flaky finding and has not been rerun yet, if there is one. */
  untried({ cause, unsteady }: CampaignFinding): Schedule | undefined {
    if (unsteady === undefined || unsteady.length >= maxFlakySchedules) return undefined;
    const isNew = (schedule: Schedule) => !unsteady.some((tried) => isDeepStrictEqual(tried, schedule));
    const showing = this.entries.filter((entry) => entry.cause?.text === cause).map(({ schedule }) => schedule);
    return showing.filter(isNew).toSorted((a, b) => a.actions.length - b.actions.length)[0];
  }

  /** Records each violation that is neither a known issue nor already recorded. Returns the shortest run for each. */
  noteNew(runs: readonly ScheduleRun[]): readonly ScheduleRun[] {
    const shortestFirst = runs.toSorted((a, b) => a.schedule.actions.length - b.schedule.actions.length);
    return shortestFirst.filter((run) => {
      const { cause, schedule, cutShort } = run;
      if (cause === null || cause.isKnown || this.findings.some((finding) => finding.cause === cause.text))
        return false;
      const evidence = this.#evidenceOf(run);
      const folder = `violation-${this.findings.length + 1}`;
      this.note({
        cause: cause.text,
        ...(cause.key && { key: cause.key }),
        check: cause.check ?? null,
        schedule: cutShort ?? schedule,
        shown: 0,
        plays: 0,
        isExamined: false,
        evidence,
        folder,
      });
      return true;
    });
  }

  #evidenceOf({ runFolder, scenario }: ScheduleRun): string {
    return path.relative(this.folder, path.join(runFolder, scenario.evidence ?? ''));
  }

  note(finding: CampaignFinding): void {
    const isSame = ({ cause }: CampaignFinding) => cause === finding.cause;
    const at = this.findings.findIndex(isSame);
    this.findings = at < 0 ? [...this.findings, finding] : this.findings.with(at, finding);
    // Write and rename, so that the file is never incomplete.
    writeFileSync(`${this.#findingsFile}.new`, `${JSON.stringify(this.findings, toStored, 1)}\n`);
    renameSync(`${this.#findingsFile}.new`, this.#findingsFile);
  }
}

/** A `JSON.stringify` replacer that converts a schedule to its stored form, in which the actions are called `acts`. */
function toStored(_key: string, value: unknown): unknown {
  if (!hasList(value, 'actions')) return value;
  const { actions, ...rest } = value as Schedule;
  return { ...rest, acts: actions.map((action) => Object.assign({ step: stepText(action) }, action)) };
}

function fromStored(_key: string, value: unknown): unknown {
  if (!hasList(value, 'acts')) return value;
  const { acts, ...rest } = value as { readonly acts: readonly StoredAction[] };
  return { ...rest, actions: acts.map(migrateAction) };
}

function hasList(value: unknown, key: string): boolean {
  return Array.isArray((value as Record<string, unknown> | null | undefined)?.[key]);
}

function findingsIn(file: string): CampaignFinding[] {
  return (JSON.parse(readFileSync(file, 'utf8'), fromStored) as CampaignFinding[]).map(migrateFinding);
}

function linesIn(file: string): unknown[] {
  if (!existsSync(file)) return [];
  const bytes = readFileSync(file);
  // Truncate a partial last line left by a killed process, or the next entry would be appended to it.
  const end = bytes.lastIndexOf('\n') + 1;
  truncateSync(file, end);
  const lines = bytes.toString('utf8', 0, end).split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line, fromStored) as unknown);
}
