// Each cell puts a layout into a state, and then causes an event. It is a short schedule for a new cluster.
import { hash } from 'node:crypto';
import { lastingFaultsStep } from '../../../lab/actions/faults/recovery-check.ts';
import { faultOf, type Operation, plannedSwitch } from '../action.ts';
import type { SimulatedRun } from '../simulated/simulate.ts';
import {
  outsiderElection,
  quickStartIdentity,
  retries,
  type SimulatedSchedule,
  smallBufferBytes,
} from '../simulated/vocabulary.ts';
import { command, housekeepingMs, type Moment, recovery, states, wait } from './states.ts';

/** A schedule that can run with any number of seeds. */
export interface Cell {
  scheduleFor(attempt: number): SimulatedSchedule;
  /** Why a run does not test the cell. */
  missedBy?(run: SimulatedRun): string | undefined;
}

type Layout = Pick<SimulatedSchedule, 'group' | 'hasLearner' | 'settings'>;

const layouts: Readonly<Record<string, Layout>> = {
  'all-ack pair': { group: 'a group under one controller', settings: { allAckInSyncStateSet: 'true' } },
  'all-ack three': {
    group: '3 replicas under an embedded controller',
    settings: { allAckInSyncStateSet: 'true', minInSyncReplicas: '2' },
  },
  'two of three': {
    group: '3 replicas under three controllers',
    settings: { inSyncReplicas: '2', flushDiskType: 'SYNC_FLUSH' },
  },
  'pair with a learner': {
    group: '3 replicas under an embedded controller',
    hasLearner: true,
    settings: { minInSyncReplicas: '2', haTransferBatchSize: '2000' },
  },
};

const commonSettings = {
  timerEnableRetryUntilSuccess: 'true',
  reviveQueueNum: '1',
  haHousekeepingInterval: String(housekeepingMs),
};

const events: Readonly<Record<string, (hasOutsider: boolean) => Operation[]>> = {
  'the master is killed': () => [faultOf(['the master'], 'killed'), wait(5), command(lastingFaultsStep)],
  'the master loses power': () => [faultOf(['the master'], 'power-loss'), wait(5)],
  'an operator elects': (hasOutsider) => [
    ...(hasOutsider ? [command(outsiderElection)] : []),
    command(plannedSwitch),
    wait(4),
  ],
  'all replicas are killed': () => [faultOf(['every replica'], 'killed'), wait(3), recovery],
};

/**
 * The cells by name, in an order that gives any part some of each layout, state and event. The first layout, which is
 * the recommended one, meets every event in every state. The others cost twice as much, and meet one event in each
 * state. Half of the cells of each layout have `quickStartIdentity`.
 */
export function gridCells(): Map<string, Cell> {
  const cells = Object.keys(layouts).flatMap((layout, i) =>
    Object.keys(states).flatMap((state, j) =>
      Object.keys(events).flatMap((event, k, { length }) =>
        i === 0 || k === (i + j) % length ? [cellOf(layout, state, event, (j + (i === 0 ? k : i)) % 2 === 0)] : [],
      ),
    ),
  );
  return new Map(cells.sort(([a], [b]) => seedOf(a, 0) - seedOf(b, 0)));
}

/**
 * Each case has its own seeds. Cases that begin alike would otherwise share their accidents, which the test takes for
 * independent.
 */
export function seedOf(name: string, attempt: number): number {
  return hash('sha1', `${name} ${attempt}`, 'buffer').readUInt32BE();
}

function cellOf(layout: string, state: string, event: string, isQuickStart: boolean): [string, Cell] {
  const name = [layout, state, event].join(' / ');
  const { actions, isReached, hasOutsider = false } = states[state]!;
  const scheduleFor = (attempt: number): SimulatedSchedule => {
    const seed = seedOf(name, attempt);
    // Otherwise each fault would always meet the servers' periodic tasks in one phase, which a harmless change can
    // shift.
    const lead: Operation = { kind: 'wait', ms: 2_000 + (seed % 5_000) };
    return {
      ...layouts[layout]!,
      seed,
      profile: 'tuned',
      settings: { ...commonSettings, ...layouts[layout]!.settings, ...(isQuickStart && quickStartIdentity) },
      socketBufferBytes: smallBufferBytes,
      // Known issues make a third of the cells wait for this deadline. It is that of the profile on real processes.
      recoveryMs: 60_000,
      workload: { without: ['typed-topics'], isAlone: true },
      pending: retries,
      outlastsDamage: true,
      actions: [lead, ...actions, ...events[event]!(hasOutsider)].map((action) => Object.assign({ at: null }, action)),
    };
  };
  const missedBy = (run: SimulatedRun) =>
    run.played.length > 0 && isReached(momentOf(run, 1 + actions.length))
      ? undefined
      : 'The group did not reach the state.';
  return [name, { scheduleFor, missedBy }];
}

function momentOf({ played, timeline }: SimulatedRun, eventIndex: number): Moment {
  const fromMs = played[1]!.atMs;
  const { atMs: untilMs, logEnds = {} } = played[eventIndex]!;
  const before = timeline.filter((event) => event.kind === 'record').findLast(({ atMs }) => atMs < fromMs)!;
  const since = timeline.filter(({ atMs }) => atMs >= fromMs && atMs < untilMs);
  return {
    records: [before, ...since.filter((event) => event.kind === 'record')],
    events: since,
    logEnds,
    played: played.slice(1, eventIndex),
  };
}
