// The structure of a runbook, derived from its steps alone: what happens to each server, and which steps belong
// together.
import { isDeepStrictEqual } from 'node:util';
import type { StepsFile } from '../runbook/steps-file.ts';
import {
  changesServerState,
  isFileEditStep,
  isSuccessfulStartStep,
  type StoredStep,
  usesStore,
  isStopStep,
  switchesRelease,
  storedEffects,
  isLaunchStep,
  forbidsWrites,
  allowsWrites,
} from './observe/expected-state.ts';

/** One planned start of a server, with the steps that lead up to it. */
export interface PlannedRestart {
  /** The step that stops the server; null for the first start of a server that the upgrade adds. */
  readonly stop: StoredStep | null;
  /** The edits and store operations in the same section that take effect with this start. */
  readonly work: readonly StoredStep[];
  readonly start: StoredStep;
  /** The release that the server runs afterwards; null if unknown. */
  readonly release: string | null;
}

/** A server, with the steps that act on it, in order. */
type Server = StepsFile['servers'][number] & { readonly steps: readonly StoredStep[] };

export type ServerWithRestarts = Server & { readonly restarts: readonly PlannedRestart[] };

/**
 * Consecutive steps that take the cluster from one state with full service to the next, such as the restart of one
 * server or the move of one group. Only one section may be under way at a time.
 */
export type RunbookSection = readonly StoredStep[];

export class RunbookOutline {
  readonly runbook: StepsFile;
  readonly tracks: readonly ServerWithRestarts[];
  readonly sections: readonly RunbookSection[];
  readonly #byName: ReadonlyMap<string, ServerWithRestarts>;
  readonly #byStep: readonly RunbookSection[];

  constructor(runbook: StepsFile) {
    this.runbook = runbook;
    const servers = runbook.servers.map((server) => ({ ...server, steps: stepsOn(server, runbook.steps) }));
    this.sections = sectionsOf(runbook.steps, servers);
    this.#byStep = this.sections.flatMap((section) => section.map(() => section));
    this.tracks = servers.map((server) => Object.assign(server, { restarts: this.#restartsOf(server) }));
    this.#byName = new Map(this.tracks.map((track) => [track.name, track]));
  }

  track(name: string): ServerWithRestarts {
    return this.#byName.get(name)!;
  }

  sectionOf({ number }: StoredStep): RunbookSection {
    return this.#byStep[number - 1]!;
  }

  /** The servers that a step acts on. A start step excludes servers that an earlier step has already started. */
  serversOf(step: StoredStep): readonly string[] {
    return isSuccessfulStartStep(step)
      ? step.servers.filter((name) => this.track(name).steps.includes(step))
      : step.servers;
  }

  /** Whether a section stops all replicas of a replicated group, in which case no failover is intended. */
  stopsWholeGroup(section: RunbookSection, group: string | null): boolean {
    const replicas = this.tracks.filter((track) => group !== null && track.group === group);
    const isStopped = ({ name }: ServerWithRestarts) =>
      section.some((step) => isStopStep(step) && step.servers.includes(name));
    return replicas.length > 1 && replicas.every(isStopped);
  }

  #restartsOf({ steps, release }: Server): PlannedRestart[] {
    return steps.filter(isSuccessfulStartStep).map((start, i, all) => {
      const earlier = steps.filter(({ number }) => number < start.number);
      const since = earlier.filter(({ number }) => number > (all[i - 1]?.number ?? 0));
      return {
        stop: since.find(isStopStep) ?? null,
        work: since.filter((step) => (isFileEditStep(step) || usesStore(step)) && this.sectionOf(start).includes(step)),
        start,
        release: earlier.findLast(switchesRelease)?.release ?? release,
      };
    });
  }
}

function stepsOn({ name, runs }: StepsFile['servers'][number], all: readonly StoredStep[]): StoredStep[] {
  let isRunning = runs;
  return all.filter((step) => {
    if (!step.servers.includes(name) || step.condition !== null || (isSuccessfulStartStep(step) && isRunning))
      return false;
    if (isStopStep(step) || isSuccessfulStartStep(step)) isRunning = isSuccessfulStartStep(step);
    return true;
  });
}

/**
 * Splits the steps into sections. A new section begins with each stage, and each time a stage repeats for the next
 * server.
 */
function sectionsOf(steps: readonly StoredStep[], servers: readonly Server[]): RunbookSection[] {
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
 * Whether a server's service is interrupted when `step` begins: it is stopped and a later step starts it, or it is
 * read-only because its whole group is about to be stopped. Replicas that restart one at a time while their group is
 * read-only do not count, so that each of them gets a separate section.
 */
function isInterruptedAt(server: Server, step: StoredStep, servers: readonly Server[]): boolean {
  if (periodAround(server, step, isStopStep, isLaunchStep) !== null) return true;
  const closed = periodAround(server, step, forbidsWrites, allowsWrites);
  if (closed === null) return false;
  const replicas = servers.filter(({ group }) => group === server.group);
  const startsMeanwhile = replicas.flatMap(({ steps }) =>
    steps.filter((start) => isLaunchStep(start) && start.number > closed.from && start.number < closed.to),
  );
  return (
    startsMeanwhile.length === 0 ||
    startsMeanwhile.some((start) =>
      replicas.every((replica) => periodAround(replica, start, isStopStep, isLaunchStep) !== null),
    )
  );
}

/**
 * If the server is in a state such as stopped when `step` begins, returns the numbers of the step that entered this
 * state (`from`) and of the step that ends it (`to`, which is `step` or a later one). Otherwise returns null.
 */
function periodAround(
  { steps }: Server,
  step: StoredStep,
  begins: typeof isStopStep,
  ends: typeof isStopStep,
): { from: number; to: number } | null {
  const changes = steps.filter(changesServerState);
  const last = changes.findLast((change) => change.number < step.number && (begins(change) || ends(change)));
  const next = changes.find((change) => change.number >= step.number && ends(change));
  return last !== undefined && begins(last) && next !== undefined ? { from: last.number, to: next.number } : null;
}
