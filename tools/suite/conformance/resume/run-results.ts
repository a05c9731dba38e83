import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { byFileAndLine, type NamedScenario } from '../../report/scenarios/scenario-names.ts';
import type { ScenarioResult } from '../../report/types.ts';
import type { ResultAssessor } from '../verdict/assess-results.ts';
import { mergeWithRerun } from '../verdict/confirm.ts';
import type { JournalResult } from './journal.ts';

/** The results of a run so far, with their evidence, known issues and reruns. */
export class RunResults {
  readonly #first = new Map<string, ScenarioResult>();
  readonly #reruns = new Map<string, ScenarioResult>();
  readonly #assess: ResultAssessor;
  readonly #runFolder: string;

  constructor(assess: ResultAssessor, runFolder: string) {
    this.#assess = assess;
    this.#runFolder = runFolder;
  }

  /** Stores a result, and returns it with its evidence and known issues added. */
  add({ result, isRerun }: JournalResult): ScenarioResult {
    const assessed = this.#assess([result], this.#runFolder, isRerun)[0]!;
    (isRerun ? this.#reruns : this.#first).set(scenarioLocationKey(result), assessed);
    return assessed;
  }

  has(scenario: NamedScenario): boolean {
    return this.#first.has(scenarioLocationKey(scenario));
  }

  /** Returns all results, sorted by feature file and line. */
  all(): ScenarioResult[] {
    return [...this.#first].map(([key, first]) => mergeWithRerun(first, this.#reruns.get(key))).sort(byFileAndLine);
  }
}
