import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { assertState } from '../../../lab/assertions/assert-state.ts';
import type { PlannedServer } from '../../../lab/cluster/plan-servers.ts';
import { strangerSettings } from '../../../lab/cluster/stranger.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import type { Trial } from '../../../lab/trial/trial.ts';
import { serverOf, serversOf } from '../../../lab/trial/who.ts';
import { verdictOfError } from '../../report/verdict-of-error.ts';
import type { ISupportCodeLibrary } from '../runner/cucumber.ts';
import { allSubjects, misfitsIn, topologyOf } from './cells.fixture.ts';
import { comparisons, type Stage } from './stories.fixture.ts';

interface World {
  readonly trial: Trial;
  failpoints: boolean;
  beginEvidence(place: { uri: string; line: number; name: string }): void;
  end(): Promise<void>;
}

/** The parts of Cucumber's library with which steps run outside a scenario, so that a cluster outlives a failed one. */
interface Definitions {
  readonly World: new (options: object) => World;
  readonly stepDefinitions: readonly {
    readonly expression: { match(sentence: string): readonly { getValue(world: World): unknown }[] | null };
    readonly unwrappedCode: (...parameters: unknown[]) => unknown;
  }[];
}

type Expectation = 'holds' | 'fails';
type Servers = readonly PlannedServer[];

/** Takes one cluster through the stages of a story. */
export class StoryRun implements AsyncDisposable {
  readonly wrongCells: string[] = [];
  readonly cells = { holds: 0, fails: 0, refused: 0 };
  readonly #library: ISupportCodeLibrary;
  readonly #mode: GroupMode;
  readonly #world: World;
  readonly #sentences: string[] = [];

  constructor(library: ISupportCodeLibrary, name: string, mode: GroupMode, folder: string) {
    this.#library = library;
    this.#mode = mode;
    this.#world = new (library as unknown as Definitions).World({ attach() {}, log() {}, parameters: {} });
    this.#world.failpoints = true;
    this.#world.beginEvidence({ uri: path.join(folder, 'cells.feature'), line: 1, name: `${mode} ${name}` });
    writeFileSync(path.join(folder, 'cells.yaml'), JSON.stringify(topologyOf(mode)));
  }

  async play({ steps = [], breaks, holds = {}, fails = {} }: Stage): Promise<void> {
    for (const sentence of steps) if (this.#fits(sentence)) await this.#run(sentence);
    if (breaks !== undefined) await this.#replaceWithEmptyBroker(breaks);
    const subjects = await this.#resolveSubjects();
    await this.#tryAll('holds', holds, subjects);
    // What is false stays false, so there is no need to wait long.
    this.#world.trial.hurries = true;
    await this.#tryAll('fails', fails, subjects);
    this.#world.trial.hurries = false;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#world.end();
  }

  #fits(sentence: string): boolean {
    return misfitsIn([...this.#sentences, sentence], topologyOf(this.#mode), this.#library).length === 0;
  }

  async #run(sentence: string): Promise<void> {
    this.#sentences.push(sentence);
    for (const { expression, unwrappedCode } of (this.#library as unknown as Definitions).stepDefinitions) {
      const parameters = expression.match(sentence)?.map((argument) => argument.getValue(this.#world));
      if (parameters !== undefined) return void (await unwrappedCode.apply(this.#world, parameters));
    }
    throw new Error(`There is no step "${sentence}".`);
  }

  async #replaceWithEmptyBroker(who: string): Promise<void> {
    const { cluster } = this.#world.trial;
    const server = await serverOf(this.#world.trial, who);
    const prepared = cluster.prepared(server.name);
    await prepared.process.kill();
    prepared.reconfigure({ config: strangerSettings(prepared.config, 'empty', path.join(prepared.folder, 'empty')) });
    await cluster.mend(server);
  }

  /** The phrases that name a server now. Those that would wait for a leader that cannot exist are left out. */
  async #resolveSubjects(): Promise<Map<string, Servers>> {
    const { trial } = this.#world;
    const hasLeader = 2 * trial.cluster.running('controller').length > trial.controllers.length;
    const possible = allSubjects.filter(
      (who) => (hasLeader || !/leading|following/.test(who)) && this.#fits(`${who} is paused`),
    );
    const found = await Promise.all(possible.map((who) => serversOf(trial, who).catch((): Servers => [])));
    return new Map(possible.flatMap((who, i) => (found[i]!.length === 0 ? [] : [[who, found[i]!]])));
  }

  async #tryAll(
    expected: Expectation,
    states: NonNullable<Stage['holds']>,
    subjects: ReadonlyMap<string, Servers>,
  ): Promise<void> {
    const tries = Object.entries(states).flatMap(([whose, texts]) => {
      const known = subjects.get(whose) ?? [];
      const isKnown = (server: PlannedServer) => known.includes(server);
      const meant = [...subjects].filter(([, servers]) =>
        expected === 'holds' ? servers.every(isKnown) : servers.some(isKnown),
      );
      return texts.map((state) => this.#tryState(expected, state, meant));
    });
    await Promise.all(tries);
  }

  /** A state sees only the servers that its subject names, so subjects that name the same ones share a run. */
  async #tryState(
    expected: Expectation,
    state: string,
    subjects: readonly (readonly [string, Servers])[],
  ): Promise<void> {
    const accepted = subjects.filter(([who]) => this.#fits(`${who} ${state}`));
    this.cells.refused += subjects.length - accepted.length;
    this.cells[expected] += accepted.length;
    const alike = Map.groupBy(accepted, ([, servers]) => servers.map(({ name }) => name).join());
    await Promise.all([...alike.values()].map(([first]) => this.#tryCell(expected, first![0], state)));
  }

  async #tryCell(expected: Expectation, who: string, state: string): Promise<void> {
    const thrown = await assertState(this.#world.trial, who, state).catch((error: unknown) => error as Error);
    const verdict = thrown === undefined ? 'pass' : verdictOfError({ type: thrown.name, message: thrown.message });
    if (verdict === (await this.#rightVerdict(expected, who, state))) return;
    this.wrongCells.push(`"${who} ${state}" ${expected}, but got ${verdict}${thrown ? `: ${errorText(thrown)}` : ''}`);
  }

  async #rightVerdict(expected: Expectation, who: string, state: string): Promise<string> {
    if (expected === 'fails') return 'fail';
    if (!comparisons.includes(state)) return 'pass';
    const { trial } = this.#world;
    const master = await trial.master();
    return (await serversOf(trial, who)).every((server) => server === master) ? 'inconclusive' : 'pass';
  }
}
