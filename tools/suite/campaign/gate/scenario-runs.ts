import pMap from 'p-map';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { prepareRules } from '../../../lab/cluster/prepare-rules.ts';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { runFolderOf } from '../../conformance/finish.ts';
import { type ConformanceRequest, tagsOf } from '../../conformance/request.ts';
import { runConformance } from '../../conformance/run.ts';
import type { Screen } from '../../conformance/screen.ts';
import { selectScenarios } from '../../conformance/select-scenarios.ts';
import { gateTag } from '../../report/gate-faults.ts';
import { scenariosWithId } from '../../report/scenarios/scenario-ids.ts';
import { nextRunId } from '../run-schedules.ts';
import type { ShownBuild } from './finding.ts';
import type { CachedRun, RunCache } from './run-cache.ts';
import { observationOfScenario } from './symptoms.ts';
import { setRunRules } from '../../../lab/faults/rule-files.ts';

export type RequestedBuild = Pick<ConformanceRequest, 'target' | 'fixes' | 'knownFailing'>;

export interface ScenarioOptions {
  readonly build: RequestedBuild;
  /** The issues that either build lacks. Endings avoid the triggers of all others, so that both builds get the same faults. */
  readonly ruledOut: readonly string[];
  readonly campaign: string;
  readonly workers: number;
  readonly cache: RunCache;
  readonly command: (id: string, options: { seed: number; ending?: string; simulated?: true }) => string;
  readonly screen: Screen;
  readonly interrupted: AbortSignal;
}

/** Attempts can be negative, and seeds cannot. */
const seedOf = (attempt: number) => 100 + attempt;

/** The simulated runs of the gate's scenarios on one build. */
export class ScenarioRuns implements ShownBuild {
  readonly #options: ScenarioOptions;
  readonly #request: ConformanceRequest;

  constructor(options: ScenarioOptions) {
    const unset = {
      guest: null,
      roles: {},
      client: null,
      profile: null,
      shard: null,
      labDefect: null,
      name: null,
      parallel: null,
    };
    this.#options = options;
    this.#request = {
      ...unset,
      ...options.build,
      features: ['features'],
      tags: gateTag,
      seed: 0,
      confirm: false,
      isSimulated: true,
    };
  }

  async ids(): Promise<string[]> {
    const { features, target } = this.#request;
    return (await selectScenarios(features, tagsOf(this.#request, parseTargets(target)))).map(({ id }) => id!);
  }

  observed(id: string, attempt: number): CachedRun | undefined {
    return this.#options.cache.get(id, attempt);
  }

  /** A conformance run has one seed, so each attempt is a run of its own. */
  async observe(ids: readonly string[], attempts: readonly number[], stop = this.#options.interrupted): Promise<void> {
    const { workers, ruledOut, interrupted } = this.#options;
    const lacking = (attempt: number) => ids.filter((id) => this.observed(id, attempt) === undefined);
    const open = attempts.filter((attempt) => lacking(attempt).length > 0);
    if (open.length === 0 || stop.aborted) return interrupted.throwIfAborted();
    await prepareRules(parseTargets(this.#request.target).all, this.#request);
    setRunRules({ agent: null, files: {}, fixes: ruledOut });
    const parallel = Math.max(1, Math.floor(workers / open.length));
    await pMap(open, (attempt) => this.#run(lacking(attempt), attempt, parallel, stop), { concurrency: workers });
    interrupted.throwIfAborted();
  }

  async show(id: string, attempt: number): Promise<string[]> {
    const [{ name, steps }, { command }] = [scenariosWithId(id)[0]!, this.#options];
    const keywords: Record<string, string> = { Context: 'Given', Action: 'When', Outcome: 'Then' };
    const options = { seed: seedOf(attempt), ending: this.observed(id, attempt)!.ending };
    return [
      `  Scenario: ${name}`,
      ...steps.map(({ type = '', text }) => `    ${keywords[type] ?? '*'} ${text}`),
      `To replay it: ${command(id, { ...options, simulated: true })}`,
      `To try it on real processes: ${command(id, options)}`,
    ];
  }

  async #run(ids: readonly string[], attempt: number, parallel: number, stop: AbortSignal): Promise<void> {
    const { campaign, cache, screen } = this.#options;
    const name = `${campaign}/${nextRunId()}`;
    try {
      await using held = new AsyncDisposableStack();
      const { scenarios } = await runConformance(
        { ...this.#request, name, parallel, seed: seedOf(attempt) },
        {
          stop,
          held,
          screen: { ...screen, say: () => undefined },
          verbose: false,
          hasRules: true,
          sample: { ids, endingSeed: 1 },
        },
      );
      for (const one of scenarios)
        cache.set(
          one.id!,
          attempt,
          { ...observationOfScenario(one), ending: one.plannedEnding },
          one.verdict !== 'inconclusive',
        );
    } catch (thrown) {
      // The time limit also ends a runner that is still loading its steps.
      if (stop.aborted) return;
      throw thrown;
    }
    removeOwned(runFolderOf(name), { results: runFolderOf(name) });
  }
}
