// The states in which the grid's events find a group. They follow the protocol's model
// (reference-impl/specification/group.pml): where a slave stands in relation to the SyncStateSet, whether a proposal is
// in flight, and what the epoch lists hold. The last three reach branches of Apache's code that the others leave out
// (tools/dev/gate/coverage.ts).
import type { RecordEvent, Timed } from '../../../lab/judge/history/events.ts';
import { type Action, faultedServersPronoun, burst, faultOf, idle, type Operation, plannedSwitch } from '../action.ts';
import { storeParts } from '../../../lab/actions/faults/store-damage.ts';
import type { PlayedAction } from '../simulated/simulate.ts';

/** The group at the moment of a cell's event. */
export interface Moment {
  /** What the controllers reported before the state's first action, and since. */
  readonly records: readonly [Timed<RecordEvent>, ...Timed<RecordEvent>[]];
  /** Since the state's first action. */
  readonly events: readonly Timed[];
  readonly logEnds: Readonly<Record<string, number>>;
  /** The state's own actions. */
  readonly played: readonly PlayedAction[];
}

interface State {
  readonly actions: readonly (Operation | Action)[];
  readonly isReached: (moment: Moment) => boolean;
  /** A running replica is outside the SyncStateSet. */
  readonly hasOutsider?: true;
}

/** A master also removes a slave whose connection has been silent for this long. */
export const housekeepingMs = 15_000;

export const wait = (seconds: number): Operation => ({ kind: 'wait', ms: seconds * 1000 });
export const command = (text: string): Operation => ({ kind: 'command', command: text });
export const recovery: Operation = { kind: 'recovery', who: faultedServersPronoun };
const once = (at: string, seconds = 0.5): Action => ({ ...wait(seconds), at });
const elected = 'another replica is elected';
const left = 'a replica leaves the SyncStateSet';
const joined = 'a replica joins the SyncStateSet';
const emptied = storeParts
  .filter((part) => part !== 'configuration')
  .map((part) => ({ part, how: 'missing' as const }));
const lag = [faultOf(['a slave'], 'stalled-replication'), command(burst)];

const isComplete = ({ records }: Moment) => records.at(-1)!.inSync.length === records[0].inSync.length;
const hasNewMaster = ({ records }: Moment) => ![null, records[0].master].includes(records.at(-1)!.master);
const hasShrunk = ({ records }: Moment) => records.some(({ inSync }) => inSync.length < records[0].inSync.length);
const hasLaggingMember = ({ records, logEnds }: Moment) =>
  new Set(records.at(-1)!.inSync.map((name) => logEnds[name])).size > 1;
const hasRestarted = ({ events }: Moment) =>
  events.some((event) => event.kind === 'process' && event.what === 'serves');
const hasAllLogs = ({ logEnds }: Moment) => Object.values(logEnds).every((end) => end > 0);

/** The former master was ahead of its successor before the election, so it cannot rejoin without a truncation. */
function hadLongerLog({ records, played }: Moment): boolean {
  const { logEnds = {} } = played.find(({ action }) => action.at === elected)!;
  return logEnds[records[0].master!]! > logEnds[records.at(-1)!.master!]!;
}

export const states: Readonly<Record<string, State>> = {
  'all in sync': { actions: [command(burst)], isReached: isComplete },
  'a member lags': { actions: [...lag, wait(1.5)], isReached: hasLaggingMember },
  'the lag limit has removed a slave': {
    actions: [...lag, command(burst), once(left, 2)],
    hasOutsider: true,
    isReached: (moment) =>
      !isComplete(moment) && moment.records[1]!.atMs < moment.events[0]!.atMs + housekeepingMs - 2_000,
  },
  'a slave is down': {
    actions: [faultOf(['a slave'], 'killed'), once(left, 2)],
    isReached: (moment) => !isComplete(moment),
  },
  'no controller accepts a removal': {
    actions: [faultOf(['every controller'], 'killed'), ...lag, command(burst), wait(9)],
    isReached: hasLaggingMember,
  },
  'a slave has joined, and the master got no response': {
    actions: [
      faultOf(['a slave'], 'killed'),
      once(left),
      recovery,
      faultOf(['the master'], 'no-answers'),
      once(joined, 0),
      ...lag,
      wait(1),
    ],
    isReached: (moment) => hasShrunk(moment) && hasLaggingMember(moment),
  },
  'the former master still runs': {
    actions: [faultOf(['the master'], 'disconnected'), once(elected, 4)],
    hasOutsider: true,
    isReached: hasNewMaster,
  },
  'the former master has truncated its log': {
    actions: [
      faultOf(['the master'], 'stalled-replication'),
      command(burst),
      faultOf(['the master'], 'killed'),
      once(elected, 4),
      recovery,
      wait(12),
    ],
    isReached: (moment) => hasNewMaster(moment) && hadLongerLog(moment) && isComplete(moment),
  },
  'the epoch is new and idle': {
    actions: [command(idle), command(plannedSwitch), once(joined)],
    isReached: hasNewMaster,
  },
  'a slave has restarted': {
    actions: [faultOf(['a slave'], 'terminated'), wait(2), recovery, once(joined)],
    isReached: (moment) => hasRestarted(moment) && isComplete(moment),
  },
  'the leading controller has restarted': {
    actions: [faultOf(['the leading controller'], 'killed'), wait(6), recovery, wait(10)],
    isReached: hasRestarted,
  },
  'a silent connection has timed out': {
    actions: [faultOf(['a slave'], 'stalled-replication'), wait(housekeepingMs / 1000 + 9)],
    isReached: hasShrunk,
  },
  'the former master wakes up': {
    actions: [faultOf(['the master'], 'paused'), once(elected, 5), recovery, wait(2)],
    isReached: hasNewMaster,
  },
  'a slave has copied the whole log again': {
    actions: [{ kind: 'damage', who: 'a slave', damages: emptied }, once(joined)],
    isReached: (moment) => moment.played[0]!.isDone && hasRestarted(moment) && isComplete(moment) && hasAllLogs(moment),
  },
};
