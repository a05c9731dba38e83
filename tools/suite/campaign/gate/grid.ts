// The gate's grid of test cells. Each cell is a short schedule for a new cluster, which brings one layout into one
// state and then causes one event.
import { hash } from 'node:crypto';
import { lastingFaultsStep } from '../../../lab/actions/faults/recovery-check.ts';
import { faultOperation, type Operation, plannedSwitchStep } from '../action.ts';
import type { SimulatedRun } from '../simulated/simulate.ts';
import {
  electOutOfSyncReplicaStep,
  quickStartIdentity,
  retryingConsumerPhrase,
  type SimulatedSchedule,
  smallBufferBytes,
} from '../simulated/vocabulary.ts';
import {
  commandOperation,
  housekeepingMs,
  type GroupStateAtEvent,
  recoverFaultedServers,
  gridStates,
  waitOperation,
} from './states.ts';

/** A schedule that can run with any number of seeds. */
export interface GridCell {
  scheduleFor(attempt: number): SimulatedSchedule;
  /** Returns the reason why a run did not test the cell, or undefined if it did. */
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
  'the master is killed': () => [
    faultOperation(['the master'], 'killed'),
    waitOperation(5),
    commandOperation(lastingFaultsStep),
  ],
  'the master loses power': () => [faultOperation(['the master'], 'power-loss'), waitOperation(5)],
  'an operator elects': (hasOutsider) => [
    ...(hasOutsider ? [commandOperation(electOutOfSyncReplicaStep)] : []),
    commandOperation(plannedSwitchStep),
    waitOperation(4),
  ],
  'all replicas are killed': () => [
    faultOperation(['every replica'], 'killed'),
    waitOperation(3),
    recoverFaultedServers,
  ],
};

/**
 * Returns the cells by name, shuffled so that any part of the list contains some of each layout, state and event. The
 * first layout, which is the recommended one, is tested with every event in every state. The other layouts cost twice
 * as much, and are tested with one event in each state. Half of each layout's cells use `quickStartIdentity`.
 */
export function gridCells(): Map<string, GridCell> {
  const cells = Object.keys(layouts).flatMap((layout, i) =>
    Object.keys(gridStates).flatMap((state, j) =>
      Object.keys(events).flatMap((event, k, { length }) =>
        i === 0 || k === (i + j) % length ? [cellOf(layout, state, event, (j + (i === 0 ? k : i)) % 2 === 0)] : [],
      ),
    ),
  );
  return new Map(cells.sort(([a], [b]) => seedOfAttempt(a, 0) - seedOfAttempt(b, 0)));
}

/**
 * Derives the seed of an attempt from the case's name, so that each case has different seeds. Otherwise, cases that
 * begin alike would share their chance events, which the statistical test assumes to be independent.
 */
export function seedOfAttempt(name: string, attempt: number): number {
  return hash('sha1', `${name} ${attempt}`, 'buffer').readUInt32BE();
}

function cellOf(layout: string, state: string, event: string, isQuickStart: boolean): [string, GridCell] {
  const name = [layout, state, event].join(' / ');
  const { actions, isReached, hasOutsider = false } = gridStates[state]!;
  const scheduleFor = (attempt: number): SimulatedSchedule => {
    const seed = seedOfAttempt(name, attempt);
    // Begin with a wait that depends on the seed. Otherwise each fault would always hit the servers' periodic tasks in
    // the same phase, which a harmless change can shift.
    const lead: Operation = { kind: 'wait', ms: 2_000 + (seed % 5_000) };
    return {
      ...layouts[layout]!,
      seed,
      profile: 'tuned',
      settings: { ...commonSettings, ...layouts[layout]!.settings, ...(isQuickStart && quickStartIdentity) },
      socketBufferBytes: smallBufferBytes,
      // Known issues make a third of the cells wait until this deadline. It equals the profile's deadline on real
      // processes.
      recoveryMs: 60_000,
      workload: { without: ['typed-topics'], isAlone: true },
      pending: retryingConsumerPhrase,
      outlastsDamage: true,
      comparesRecords: true,
      actions: [lead, ...actions, ...events[event]!(hasOutsider)].map((action) => Object.assign({ at: null }, action)),
    };
  };
  const missedBy = (run: SimulatedRun) =>
    run.played.length > 0 && isReached(momentOf(run, 1 + actions.length))
      ? undefined
      : 'The group did not reach the state.';
  return [name, { scheduleFor, missedBy }];
}

function momentOf({ played, timeline }: SimulatedRun, eventIndex: number): GroupStateAtEvent {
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
