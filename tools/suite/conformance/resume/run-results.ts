import { locationKey } from '../../../lab/settings/endings.ts';
import { byFileAndLine, type NamedScenario } from '../../report/scenarios/scenario-names.ts';
import type { ScenarioResult } from '../../report/types.ts';
import type { Assessor } from '../verdict/assess-results.ts';
import { joined } from '../verdict/confirm.ts';
import type { JournalResult } from './journal.ts';

/** The results of a run so far, with their evidence, known issues and reruns. */
export class RunResults {
  readonly #first = new Map<string, ScenarioResult>();
  readonly #reruns = new Map<string, ScenarioResult>();
  readonly #assess: Assessor;
  readonly #runFolder: string;

  constructor(assess: Assessor, runFolder: string) {
    this.#assess = assess;
    this.#runFolder = runFolder;
  }

  /** Returns the result with its evidence and known issues. */
  add({ result, isRerun }: JournalResult): ScenarioResult {
    const assessed = this.#assess([result], this.#runFolder, isRerun)[0]!;
    (isRerun ? this.#reruns : this.#first).set(locationKey(result), assessed);
    return assessed;
  }

  has(scenario: NamedScenario): boolean {
    return this.#first.has(locationKey(scenario));
  }

  /** Sorted by feature file and line. */
  all(): ScenarioResult[] {
    return [...this.#first].map(([key, first]) => joined(first, this.#reruns.get(key))).sort(byFileAndLine);
  }
}
