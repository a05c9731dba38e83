// The structure of a runbook, derived from its steps alone: what happens to each server, and which steps belong
// together.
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
} from './observe/expected-state.ts';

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

/**
 * Splits the steps into sections. A new section begins with each stage, and each time a stage repeats for the next
 * server.
 */
function sectionsOf(steps: readonly StoredStep[], servers: readonly Server[]): Section[] {
  const sections: StoredStep[][] = [];
  const roleOf = (step: StoredStep) => servers.find(({ name }) => name === step.servers[0])!.role;
  for (const step of steps) {
    const first = sections.at(-1)?.[0];
    const isNew =
      first === undefined ||
      ((step.title !== first.title ||
        (isDeepStrictEqual(storedEffects(step), storedEffects(first)) && roleOf(step) === roleOf(first))) &&
        !servers.some((server) => isInterruptedAt(server, step, servers)));
    if (isNew) sections.push([step]);
    else sections.at(-1)!.push(step);
  }
  return sections;
}

/**
 * Whether a server is stopped just before `step` and a later step starts it, or is read-only for a stop of its whole
 * group. Replicas that restart in turn while their group is closed each have a section of their own.
 */
function isInterruptedAt(server: Server, step: StoredStep, servers: readonly Server[]): boolean {
  if (periodAround(server, step, stops, launches) !== null) return true;
  const closed = periodAround(server, step, forbidsWrites, allowsWrites);
  if (closed === null) return false;
  const replicas = servers.filter(({ group }) => group === server.group);
  const startsMeanwhile = replicas.flatMap(({ steps }) =>
    steps.filter((start) => launches(start) && start.number > closed.from && start.number < closed.to),
  );
  return (
    startsMeanwhile.length === 0 ||
    startsMeanwhile.some((start) => replicas.every((replica) => periodAround(replica, start, stops, launches) !== null))
  );
}

/**
 * The steps of a server that begin a state before `step`, and end it with `step` or later; null if it is not in that
 * state.
 */
function periodAround(
  { steps }: Server,
  step: StoredStep,
  begins: typeof stops,
  ends: typeof stops,
): { from: number; to: number } | null {
  const changes = steps.filter(changesServerState);
  const last = changes.findLast((change) => change.number < step.number && (begins(change) || ends(change)));
  const next = changes.find((change) => change.number >= step.number && ends(change));
  return last !== undefined && begins(last) && next !== undefined ? { from: last.number, to: next.number } : null;
}
