// The structure of a runbook, derived from its steps alone: what happens to each server, and which steps belong together.
import { isDeepStrictEqual } from 'node:util';
import type { StepsFile } from '../runbook/steps-file.ts';
import {
  changesServerState,
  isEdit,
  starts,
  type StoredStep,
  usesStore,
  stops,
  switchesRelease,
  storedEffects,
  launches,
  forbidsWrites,
  allowsWrites,
} from './expected-state.ts';

/** One planned start of a server, with the steps that lead up to it. */
export interface Restart {
  /** Null for the first start of a server that the upgrade adds. */
  readonly stop: StoredStep | null;
  /** The edits and store operations in the same section that take effect with this start. */
  readonly work: readonly StoredStep[];
  readonly start: StoredStep;
  /** The release that the server runs afterwards; null if unknown. */
  readonly release: string | null;
}

/** A server, with the steps that act on it, in order. */
type Server = StepsFile['servers'][number] & { readonly steps: readonly StoredStep[] };

export type Track = Server & { readonly restarts: readonly Restart[] };

/**
 * Consecutive steps that take the cluster from one state with full service to the next, such as the restart of one
 * server or the move of one group. Only one section may be under way at a time.
 */
export type Section = readonly StoredStep[];

export class Outline {
  readonly runbook: StepsFile;
  readonly tracks: readonly Track[];
  readonly sections: readonly Section[];
  readonly #byName: ReadonlyMap<string, Track>;
  readonly #byStep: readonly Section[];

  constructor(runbook: StepsFile) {
    this.runbook = runbook;
    const servers = runbook.servers.map((server) => ({ ...server, steps: stepsOn(server, runbook.steps) }));
    this.sections = sectionsOf(runbook.steps, servers);
    this.#byStep = this.sections.flatMap((section) => section.map(() => section));
    this.tracks = servers.map((server) => Object.assign(server, { restarts: this.#restartsOf(server) }));
    this.#byName = new Map(this.tracks.map((track) => [track.name, track]));
  }

  track(name: string): Track {
    return this.#byName.get(name)!;
  }

  sectionOf({ number }: StoredStep): Section {
    return this.#byStep[number - 1]!;
  }

  /** The servers that a step acts on. A start step excludes servers that an earlier step has already started. */
  serversOf(step: StoredStep): readonly string[] {
    return starts(step) ? step.servers.filter((name) => this.track(name).steps.includes(step)) : step.servers;
  }

  /** Whether a section stops all replicas of a replicated group, in which case no failover is intended. */
  stopsWholeGroup(section: Section, group: string | null): boolean {
    const replicas = this.tracks.filter((track) => group !== null && track.group === group);
    const isStopped = ({ name }: Track) => section.some((step) => stops(step) && step.servers.includes(name));
    return replicas.length > 1 && replicas.every(isStopped);
  }

  #restartsOf({ steps, release }: Server): Restart[] {
    return steps.filter(starts).map((start, i, all) => {
      const earlier = steps.filter(({ number }) => number < start.number);
      const since = earlier.filter(({ number }) => number > (all[i - 1]?.number ?? 0));
      return {
        stop: since.find(stops) ?? null,
        work: since.filter((step) => (isEdit(step) || usesStore(step)) && this.sectionOf(start).includes(step)),
        start,
        release: earlier.findLast(switchesRelease)?.release ?? release,
      };
    });
  }
}

function stepsOn({ name, runs }: StepsFile['servers'][number], all: readonly StoredStep[]): StoredStep[] {
  let isRunning = runs;
  return all.filter((step) => {
    if (!step.servers.includes(name) || step.condition !== null || (starts(step) && isRunning)) return false;
    if (stops(step) || starts(step)) isRunning = starts(step);
    return true;
  });
}

/** Splits the steps into sections. A new section begins with each stage, and each time a stage repeats for the next server. */
function sectionsOf(steps: readonly StoredStep[], servers: readonly Server[]): Section[] {
  const sections: StoredStep[][] = [];
  const roleOf = (step: StoredStep) => servers.find(({ name }) => name === step.servers[0])!.role;
  for (const step of steps) {
    const first = sections.at(-1)?.[0];
    const isNew =
      first === undefined ||
      ((step.title !== first.title ||
        (isDeepStrictEqual(storedEffects(step), storedEffects(first)) && roleOf(step) === roleOf(first))) &&
        !servers.some((server) => isInterruptedAt(server, step)));
    if (isNew) sections.push([step]);
    else sections.at(-1)!.push(step);
  }
  return sections;
}

/** Whether a server is stopped or read-only just before `step`, and a later step restores its service. */
function isInterruptedAt({ steps }: Server, step: StoredStep): boolean {
  const changes = steps.filter(changesServerState);
  const isBetween = (begins: typeof stops, ends: typeof stops) => {
    const last = changes.findLast((change) => change.number < step.number && (begins(change) || ends(change)));
    return last !== undefined && begins(last) && changes.some((change) => change.number >= step.number && ends(change));
  };
  return isBetween(stops, launches) || isBetween(forbidsWrites, allowsWrites);
}
