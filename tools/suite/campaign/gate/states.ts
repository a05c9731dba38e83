// The states that a broker group is brought into before a grid cell's event. They follow the protocol's model
// (reference-impl/specification/group.pml): where a slave stands in relation to the SyncStateSet, whether a proposal is
// in flight, and what the epoch lists hold. The last three states reach branches of Apache's code that the others miss
// (tools/dev/gate/coverage.ts).
import type { ControllerRecordEvent, TimedEvent } from '../../../lab/judge/history/events.ts';
import {
  type Action,
  allFaultedServersSubject,
  workloadBurstStep,
  faultOperation,
  idleWorkloadStep,
  type Operation,
  plannedSwitchStep,
} from '../action.ts';
import { storeParts } from '../../../lab/actions/faults/store-damage.ts';
import type { ExecutedAction } from '../simulated/simulate.ts';

/** What is known about the broker group at the moment of a cell's event. */
export interface GroupStateAtEvent {
  /** The controllers' last report before the state's first action, followed by all their later reports. */
  readonly records: readonly [TimedEvent<ControllerRecordEvent>, ...TimedEvent<ControllerRecordEvent>[]];
  /** The timeline events since the state's first action. */
  readonly events: readonly TimedEvent[];
  readonly logEnds: Readonly<Record<string, number>>;
  /** The actions that were run to reach the state. */
  readonly played: readonly ExecutedAction[];
}

interface State {
  readonly actions: readonly (Operation | Action)[];
  readonly isReached: (moment: GroupStateAtEvent) => boolean;
  /** True if, in this state, a running replica is outside the SyncStateSet. */
  readonly hasOutsider?: true;
}

/**
 * The `haHousekeepingInterval` of the grid's brokers. A master removes a slave whose connection has been silent for
 * this long, as well as one that lags.
 */
export const housekeepingMs = 15_000;

export const waitOperation = (seconds: number): Operation => ({ kind: 'wait', ms: seconds * 1000 });
export const commandOperation = (text: string): Operation => ({ kind: 'command', command: text });
export const recoverFaultedServers: Operation = { kind: 'recovery', who: allFaultedServersSubject };
const once = (at: string, seconds = 0.5): Action => ({ ...waitOperation(seconds), at });
const elected = 'another replica is elected';
const left = 'a replica leaves the SyncStateSet';
const joined = 'a replica joins the SyncStateSet';
const emptied = storeParts
  .filter((part) => part !== 'configuration')
  .map((part) => ({ part, how: 'missing' as const }));
const lag = [faultOperation(['a slave'], 'stalled-replication'), commandOperation(workloadBurstStep)];

const isComplete = ({ records }: GroupStateAtEvent) => records.at(-1)!.inSync.length === records[0].inSync.length;
const hasNewMaster = ({ records }: GroupStateAtEvent) => ![null, records[0].master].includes(records.at(-1)!.master);
const hasShrunk = ({ records }: GroupStateAtEvent) =>
  records.some(({ inSync }) => inSync.length < records[0].inSync.length);
const hasLaggingMember = ({ records, logEnds }: GroupStateAtEvent) =>
  new Set(records.at(-1)!.inSync.map((name) => logEnds[name])).size > 1;
const hasRestarted = ({ events }: GroupStateAtEvent) =>
  events.some((event) => event.kind === 'process' && event.what === 'serves');
const hasAllLogs = ({ logEnds }: GroupStateAtEvent) => Object.values(logEnds).every((end) => end > 0);

/**
 * Whether the former master's log was longer than its successor's before the election, so that it cannot rejoin without
 * truncating.
 */
function hadLongerLog({ records, played }: GroupStateAtEvent): boolean {
  const { logEnds = {} } = played.find(({ action }) => action.at === elected)!;
  return logEnds[records[0].master!]! > logEnds[records.at(-1)!.master!]!;
}

export const gridStates: Readonly<Record<string, State>> = {
  'all in sync': { actions: [commandOperation(workloadBurstStep)], isReached: isComplete },
  'a member lags': { actions: [...lag, waitOperation(1.5)], isReached: hasLaggingMember },
  'the lag limit has removed a slave': {
    actions: [...lag, commandOperation(workloadBurstStep), once(left, 2)],
    hasOutsider: true,
    isReached: (moment) =>
      !isComplete(moment) && moment.records[1]!.atMs < moment.events[0]!.atMs + housekeepingMs - 2_000,
  },
  'a slave is down': {
    actions: [faultOperation(['a slave'], 'killed'), once(left, 2)],
    isReached: (moment) => !isComplete(moment),
  },
  'no controller accepts a removal': {
    actions: [
      faultOperation(['every controller'], 'killed'),
      ...lag,
      commandOperation(workloadBurstStep),
      waitOperation(9),
    ],
    isReached: hasLaggingMember,
  },
  'a slave has joined, and the master got no response': {
    actions: [
      faultOperation(['a slave'], 'killed'),
      once(left),
      recoverFaultedServers,
      faultOperation(['the master'], 'no-answers'),
      once(joined, 0),
      ...lag,
      waitOperation(1),
    ],
    isReached: (moment) => hasShrunk(moment) && hasLaggingMember(moment),
  },
  'the former master still runs': {
    actions: [faultOperation(['the master'], 'disconnected'), once(elected, 4)],
    hasOutsider: true,
    isReached: hasNewMaster,
  },
  'the former master has truncated its log': {
    actions: [
      faultOperation(['the master'], 'stalled-replication'),
      commandOperation(workloadBurstStep),
      faultOperation(['the master'], 'killed'),
      once(elected, 4),
      recoverFaultedServers,
      waitOperation(12),
    ],
    isReached: (moment) => hasNewMaster(moment) && hadLongerLog(moment) && isComplete(moment),
  },
  'the epoch is new and idle': {
    actions: [commandOperation(idleWorkloadStep), commandOperation(plannedSwitchStep), once(joined)],
    isReached: hasNewMaster,
  },
  'a slave has restarted': {
    actions: [faultOperation(['a slave'], 'terminated'), waitOperation(2), recoverFaultedServers, once(joined)],
    isReached: (moment) => hasRestarted(moment) && isComplete(moment),
  },
  'the leading controller has restarted': {
    actions: [
      faultOperation(['the leading controller'], 'killed'),
      waitOperation(6),
      recoverFaultedServers,
      waitOperation(10),
    ],
    isReached: hasRestarted,
  },
  'a silent connection has timed out': {
    actions: [faultOperation(['a slave'], 'stalled-replication'), waitOperation(housekeepingMs / 1000 + 9)],
    isReached: hasShrunk,
  },
  'the former master wakes up': {
    actions: [faultOperation(['the master'], 'paused'), once(elected, 5), recoverFaultedServers, waitOperation(2)],
    isReached: hasNewMaster,
  },
  'a slave has copied the whole log again': {
    actions: [{ kind: 'damage', who: 'a slave', damages: emptied }, once(joined)],
    isReached: (moment) => moment.played[0]!.isDone && hasRestarted(moment) && isComplete(moment) && hasAllLogs(moment),
  },
};
