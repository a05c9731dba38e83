// Computes each server's planned release and settings after each step, and checks actual starts against them.

import type { StepsFile } from '../../runbook/steps-file.ts';

export type Step = Pick<StepsFile['steps'][number], 'verb' | 'servers' | 'release' | 'settings' | 'hand'>;

/** The release and the settings with which a server starts. */
export interface Start {
  readonly version: string;
  readonly pairs: Readonly<Record<string, string | undefined>>;
}

interface State extends Start {
  readonly runs: boolean;
  /** Settings that are in the file early, for an unplanned restart. A planned start must not have them yet. */
  readonly precautions?: Start['pairs'];
}

export class PlannedServer {
  /** Indexed by the number of steps that are done. */
  readonly #states: State[];

  /** @param from the name that the steps use for the release of `first` */
  constructor(name: string, first: State, steps: readonly Step[], from: string | null) {
    this.#states = [first];
    for (const [i, step] of steps.entries()) {
      const state = this.#states[i]!;
      if (!step.servers.includes(name)) this.#states.push(state);
      else if (state.runs && isRepeated(step, steps.slice(i + 1), name))
        this.#states.push({ ...state, precautions: changesOf(step, name) });
      else {
        const { verb, release } = step;
        this.#states.push({
          version: release === from ? first.version : (release ?? state.version),
          pairs: { ...state.pairs, ...changesOf(step, name) },
          runs: verb === 'start' || (verb !== 'stop' && state.runs),
        });
      }
    }
  }

  at(done: number): State {
    return this.#states[done]!;
  }

  /** Whether the server has been started within the first `done` steps. */
  hasRun(done: number): boolean {
    return this.#states.slice(0, done + 1).some(({ runs }) => runs);
  }

  /**
   * The states in which the server may start after `done` steps, oldest first. A platform may apply a change at any
   * time between the preceding stop and the planned start that needs it.
   */
  window(done: number): State[] {
    const states = this.#states;
    const isStart = (i: number) => i > 0 && states[i]!.runs && !states[i - 1]!.runs;
    const next = states.findIndex((_, i) => i > done && isStart(i));
    if (next === -1) return [this.at(done)];
    const since = states.findLastIndex(({ runs }, i) => i <= done && runs !== states[done]!.runs) + 1;
    const { pairs, precautions } = this.at(done);
    const early = precautions === undefined ? [] : [{ ...this.at(done), pairs: { ...pairs, ...precautions } }];
    if (this.at(done).runs) return [...states.slice(since, done + 1), ...early];
    // A pod's stop step includes its edits, so a pod that a rollback has recreated is in the state from before that
    // step.
    return states.slice(Math.max(0, since - 1), next + 1);
  }

  /**
   * Describes how a start differs from the plan; null if it does not.
   * @param own the states in which this server may start
   * @param sameRelease the states of other servers whose release is set in the same place
   * @param sameConf the states of other servers that read the same configuration
   */
  deviationOf(start: Start, serverStates: readonly State[], sameRelease: readonly Start[], sameConf: readonly Start[]) {
    // A server may get a release early through another server's step, but must then have the settings planned for that
    // release.
    const isShared = sameRelease.some(({ version }) => version === start.version);
    const states = [...serverStates, ...(isShared ? this.#states.filter(({ runs }) => runs) : [])];
    const candidates = states.filter(({ version }) => version === start.version);
    if (candidates.length === 0) return `${start.version} instead of ${serverStates.at(-1)!.version}`;
    const wrong = candidates.map((state) => {
      const later = [
        state,
        ...serverStates.filter((otherState) => this.#states.indexOf(otherState) > this.#states.indexOf(state)),
      ];
      const isChangedForOther = (key: string) =>
        start.pairs[key] !== this.at(0).pairs[key] && sameConf.some(({ pairs }) => pairs[key] === start.pairs[key]);
      return Object.keys({ ...state.pairs, ...start.pairs })
        .filter((key) => !later.some(({ pairs }) => pairs[key] === start.pairs[key]) && !isChangedForOther(key))
        .map((key) => `${key} ${start.pairs[key] ?? 'unset'} instead of ${state.pairs[key] ?? 'unset'}`);
    });
    return wrong.some((keys) => keys.length === 0) ? null : `${start.version} with ${wrong[0]!.join(', ')}`;
  }
}

/** Whether a later step sets every value of this one again. */
function isRepeated(step: Step, later: readonly Step[], name: string): boolean {
  const changes = step.verb === 'set' ? Object.entries(changesOf(step, name)) : [];
  const sets = later.filter(({ verb, servers }) => verb === 'set' && servers.includes(name));
  return (
    changes.length > 0 &&
    sets.some((candidate) => changes.every(([key, value]) => changesOf(candidate, name)[key] === value))
  );
}

/**
 * Returns the settings that a step changes on a server. `settings` has only plain values, so the rest is read from the
 * step's edits. `hand` has either one instruction per server, in the same order, or one for all.
 */
function changesOf({ verb, servers, settings = [], hand }: Step, name: string): Start['pairs'] {
  const { parts = [] } = hand[hand.length === servers.length ? servers.indexOf(name) : 0] ?? {};
  const edited = parts.flatMap((part) => (part.kind === 'settings' ? part.changes : []));
  const planned = settings.filter(({ server }) => server === name);
  return Object.fromEntries([
    ...edited.map(({ key, to }) => [key, to ?? undefined]),
    ...planned.map(({ key, value }) => [key, verb === 'set' ? value : undefined]),
  ]) as Start['pairs'];
}
