import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { assertState } from '../../../lab/assertions/assert-state.ts';
import type { PlannedServer } from '../../../lab/cluster/plan-servers.ts';
import type { Host } from '../../../lab/host/host.ts';
import { clusterPorts } from '../../../lab/machine/ports.ts';
import type { Profile } from '../../../lab/settings/profile.ts';
import type { GroupMode } from '../../../lab/settings/step-traits.ts';
import type { Topology } from '../../../lab/settings/topology.ts';
import type { Trial } from '../../../lab/trial/trial.ts';
import { resolveServers } from '../../../lab/trial/who.ts';
import { verdictOfError } from '../../report/verdict-of-error.ts';
import type { ISupportCodeLibrary } from '@cucumber/cucumber/api';
import { allSubjects, isAcceptedIn, misfitsIn, topologyOf } from './cells.fixture.ts';
import { comparisons } from './stories.fixture.ts';
import type { Stage, Story } from './story.fixture.ts';

interface World {
  readonly trial: Trial;
  get host(): Host;
  failpoints: boolean;
  profile: Profile;
  beginEvidence(place: { uri: string; line: number; name: string }, tags: readonly string[]): void;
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

/** Several clusters run at once. With a port source each, one could get the port of another's stopped server. */
const ports = clusterPorts();

function createWorld({ World }: Definitions): World {
  class WorldWithSharedPorts extends World {
    override get host(): Host {
      return { ...super.host, createPorts: () => ports };
    }
  }
  return new WorldWithSharedPorts({ attach() {}, log() {}, parameters: {} });
}

/** Takes one cluster through the stages of a story. */
export class StoryRun implements AsyncDisposable {
  readonly wrongCells: string[] = [];
  readonly cells = { holds: 0, fails: 0, refused: 0 };
  readonly #library: ISupportCodeLibrary;
  readonly #mode: GroupMode;
  readonly #topology: Topology;
  readonly #world: World;
  readonly #sentences: string[] = [];

  constructor(library: ISupportCodeLibrary, story: Story, mode: GroupMode, featureFile: string) {
    this.#library = library;
    this.#mode = mode;
    this.#topology = (story.topology ?? topologyOf)(mode);
    this.#world = createWorld(library as unknown as Definitions);
    this.#world.failpoints = true;
    const { profile } = this.#world;
    this.#world.profile = { ...profile, environment: { ...profile.environment, ...story.environment } };
    this.#world.beginEvidence({ uri: featureFile, line: 1, name: `${mode} ${story.name}` }, []);
    writeFileSync(path.join(path.dirname(featureFile), 'cells.yaml'), JSON.stringify(this.#topology));
  }

  async play(stage: Stage): Promise<void> {
    for (const sentence of stage.steps ?? []) if (this.#fits(sentence)) await this.#run(sentence);
    for (const damage of stage.damage ?? []) await damage(this.#world.trial);
    if (stage.holds === undefined && stage.fails === undefined) return;
    const subjects = await this.#resolveSubjects();
    await this.#tryAll('holds', stage, subjects);
    // What is false stays false, so there is no need to wait long.
    this.#world.trial.hasShortDeadlines = true;
    await this.#tryAll('fails', stage, subjects);
    this.#world.trial.hasShortDeadlines = false;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#world.end();
  }

  #fits(sentence: string): boolean {
    return misfitsIn([...this.#sentences, sentence], this.#topology, this.#library).length === 0;
  }

  async #run(sentence: string): Promise<void> {
    this.#sentences.push(sentence);
    for (const { expression, unwrappedCode } of (this.#library as unknown as Definitions).stepDefinitions) {
      const parameters = expression.match(sentence)?.map((argument) => argument.getValue(this.#world));
      if (parameters !== undefined) return void (await unwrappedCode.apply(this.#world, parameters));
    }
    throw new Error(`There is no step "${sentence}".`);
  }

  /** The phrases that name a server now. Those that would wait for a leader that cannot exist are left out. */
  async #resolveSubjects(): Promise<Map<string, Servers>> {
    const { trial } = this.#world;
    const hasLeader = 2 * trial.cluster.running('controller').length > trial.controllers.length;
    const possible = allSubjects.filter(
      (who) => (hasLeader || !/leading|following/.test(who)) && this.#fits(`${who} is paused`),
    );
    const found = await Promise.all(possible.map((who) => resolveServers(trial, who).catch((): Servers => [])));
    return new Map(possible.flatMap((who, i) => (found[i]!.length === 0 ? [] : [[who, found[i]!]])));
  }

  async #tryAll(expected: Expectation, stage: Stage, subjects: ReadonlyMap<string, Servers>): Promise<void> {
    const tries = Object.entries(stage[expected] ?? {}).flatMap(([whose, texts]) => {
      const known = subjects.get(whose) ?? [];
      const isKnown = (server: PlannedServer) => known.includes(server);
      const meant = [...subjects].filter(([, servers]) =>
        expected === 'holds' || stage.isExact ? servers.every(isKnown) : servers.some(isKnown),
      );
      return texts.map((state) => this.#tryState(expected, stage, state, meant));
    });
    await Promise.all(tries);
  }

  /** A state sees only the servers that its subject names, so subjects that name the same ones share a run. */
  async #tryState(
    expected: Expectation,
    stage: Stage,
    state: string,
    subjects: readonly (readonly [string, Servers])[],
  ): Promise<void> {
    const accepted = subjects.filter(([who]) => this.#fits(`${who} ${state}`));
    this.cells.refused += subjects.length - accepted.length;
    this.cells[expected] += accepted.length;
    if (accepted.length === 0 && isAcceptedIn(this.#mode, state))
      this.wrongCells.push(`"${state}" ${expected}, but was tried with no subject`);
    const alike = Map.groupBy(accepted, ([, servers]) => servers.map(({ name }) => name).join());
    const says = stage.says?.[state];
    await Promise.all([...alike.values()].map(([first]) => this.#tryCell(expected, first![0], state, says)));
  }

  async #tryCell(expected: Expectation, who: string, state: string, says: RegExp | undefined): Promise<void> {
    const thrown = await assertState(this.#world.trial, who, state).then(
      () => undefined,
      (error: unknown) => error as Error,
    );
    const verdict = thrown === undefined ? 'pass' : verdictOfError({ type: thrown.name, message: thrown.message });
    const cell = `"${who} ${state}" ${expected}`;
    if (verdict !== (await this.#rightVerdict(expected, who, state)))
      this.wrongCells.push(`${cell}, but got ${verdict}${thrown ? `: ${errorText(thrown)}` : ''}`);
    else if (thrown && says?.test(thrown.message) === false)
      this.wrongCells.push(`${cell}, but without saying ${says}: ${thrown.message}`);
  }

  async #rightVerdict(expected: Expectation, who: string, state: string): Promise<string> {
    if (expected === 'fails') return 'fail';
    if (!comparisons.includes(state)) return 'pass';
    const { trial } = this.#world;
    const master = await trial.master();
    return (await resolveServers(trial, who)).every((server) => server === master) ? 'inconclusive' : 'pass';
  }
}
