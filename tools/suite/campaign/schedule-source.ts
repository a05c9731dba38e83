import { type Random, seededRandom } from '../../../reference-impl/base/random.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { clockDependentParts } from '../../lab/traffic/workload/kinds.ts';
import type { Shard } from '../report/types.ts';
import { caseIdsOf, type Action } from './action.ts';
import type { FaultCase } from './enumerations.ts';
import { type FixedScheduleParts, generateSchedule } from './generate.ts';
import type { JournalEntry } from './journal.ts';
import type { Schedule } from './schedule.ts';
import { workloadPartsToAvoid, planSchedule, workaroundSettings } from './search-plan.ts';
import { traitWeightsFromHistory } from './weights.ts';
import { lastingFaultsStep } from '../../lab/actions/faults/recovery-check.ts';

export interface SearchSpace {
  /** The enumerated cases to run. If there are none, every schedule is a random sequence. */
  readonly cases: readonly FaultCase[];
  /** Variants of the fixed parts of a random sequence. Every sequence is run once with each variant. */
  readonly given: readonly FixedScheduleParts[];
  readonly shard: Shard | null;
  /** Whether the target has source patches. */
  readonly isPatched?: boolean;
}

/** Spaces out the seeds, so that campaigns with different seeds or shards share no schedule. */
const seedSpacing = { seeds: 1_000_003, shards: 100_000_007 };
/**
 * Every nth schedule is a random sequence. The interval is longer while enumerated cases are untried, because those are
 * checked much faster.
 */
const sequenceEvery = { whileUntried: 12, afterwards: 2 };
/**
 * The maximum number of cases in one schedule. It is limited because each check reads all messages that have not
 * expired, and because shrinking a finding starts from the whole schedule.
 */
const maxCasesPerSchedule = 24;

/** Supplies schedules to the workers of a campaign. No two workers run the same case at the same time. */
export class ScheduleSource {
  readonly #space: SearchSpace;
  readonly #history: readonly JournalEntry[];
  readonly #seed: number;
  readonly #isOwn: boolean;
  readonly #taken = new Set<string>();
  #count: number;

  /** @param history the journal's entries; the array grows while the campaign runs */
  constructor(space: SearchSpace, history: readonly JournalEntry[], seed: number, isOwn: boolean) {
    this.#space = space;
    this.#history = history;
    this.#seed = seed * seedSpacing.seeds + (space.shard?.index ?? 0) * seedSpacing.shards;
    this.#isOwn = isOwn;
    this.#count = history.length;
  }

  /**
   * Returns the next schedules to run, and reserves their cases. Dispose of the result once its runs are in the
   * history.
   */
  take(): { readonly schedules: readonly Schedule[]; readonly text: string } & Disposable {
    const random = seededRandom(this.#seed + this.#count++);
    const free = this.#space.cases.filter(({ id }) => !this.#taken.has(id));
    const tried = new Set(this.#history.flatMap(({ cases = [] }) => cases.map(({ id }) => id)));
    const every = free.every(({ id }) => tried.has(id)) ? sequenceEvery.afterwards : sequenceEvery.whileUntried;
    if (free.length === 0 || this.#count % every === 0)
      return {
        schedules: this.#sequences(random),
        text: 'a random sequence of faults',
        [Symbol.dispose]: () => undefined,
      };
    const schedule = this.#withWorkarounds(planSchedule(random, free, this.#history, maxCasesPerSchedule));
    const ids = caseIdsOf(schedule.actions);
    for (const id of ids) this.#taken.add(id);
    return {
      schedules: [schedule],
      text: `${countWithNoun(ids.length, 'case')} on ${schedule.group}`,
      [Symbol.dispose]: () => ids.forEach((id) => this.#taken.delete(id)),
    };
  }

  #sequences(random: Random): Schedule[] {
    const { given } = this.#space;
    const sequence = generateSchedule(
      random,
      traitWeightsFromHistory(this.#history.filter(({ schedule }) => !schedule.workload?.isAlone)),
      given[0],
      this.#isOwn,
    );
    const hasClockJump = sequence.actions.some((action) => action.kind === 'fault' && action.fault === 'clock-jump');
    const avoided = [...workloadPartsToAvoid(random, this.#history), ...(hasClockJump ? clockDependentParts : [])];
    const without = [...new Set([...avoided, ...given.flatMap(({ workload }) => workload?.without ?? [])])];
    // Half of the sequences let their last faults persist. The other half end them immediately, which exposes the races
    // of a server that returns during an election.
    const lasts: Action[] = random.int(2) === 0 ? [{ kind: 'command', command: lastingFaultsStep, at: null }] : [];
    const shared = { workload: { without }, actions: [...sequence.actions, ...lasts] };
    return given.map((schedule) => Object.assign({}, this.#withWorkarounds(sequence), schedule, shared));
  }

  #withWorkarounds(schedule: Schedule): Schedule {
    const added = workaroundSettings(this.#history, this.#space.isPatched ?? false);
    return { ...schedule, settings: { ...schedule.settings, ...added } };
  }
}
