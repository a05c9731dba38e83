// The elections in which the controllers had a choice, and how long the candidates' logs were.
import type { ControllerRecordEvent, TimedEvent } from '../../../lab/judge/history/events.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import { offsetText } from '../text/replica-words.ts';
import { controllerRecordChanges } from './happenings.ts';
import type { LogState } from './replica-logs.ts';
import type { StorySentence, StorySources } from './story.ts';

interface Candidate {
  readonly broker: string;
  /** The last known state of the candidate's log before the election. */
  readonly state: LogState;
}

interface ContestedElection {
  readonly record: TimedEvent<ControllerRecordEvent>;
  /** All known states of the new master's log. */
  readonly states: readonly LogState[];
  readonly winner: Candidate | undefined;
  /** The other members of the SyncStateSet, except the former master. */
  readonly rivals: readonly Candidate[];
}

export function contestedElections({ timeline, replicas }: StorySources): ContestedElection[] {
  const statesOf = (name: string) => replicas.find(({ broker }) => broker === name)?.states ?? [];
  return controllerRecordChanges(timeline).flatMap(({ record, before }) => {
    const { master, masterEpoch, group } = record;
    if (master === null || before === undefined || masterEpoch === before.masterEpoch) return [];
    const former = controllerRecordsOfGroup(timeline, group).findLast(
      (other) => other.master !== null && other.masterEpoch < masterEpoch,
    );
    const isBefore = ({ atMs, epochs }: LogState) => atMs <= record.atMs && (epochs.at(-1)?.epoch ?? 0) < masterEpoch;
    const candidate = (broker: string) => {
      const state = statesOf(broker).findLast(isBefore);
      return state === undefined ? [] : [{ broker, state }];
    };
    const rivals = before.inSync.filter((name) => name !== master && name !== former?.master).flatMap(candidate);
    return rivals.length === 0 ? [] : { record, states: statesOf(master), winner: candidate(master)[0], rivals };
  });
}

export function candidateLogSentences(sources: StorySources): StorySentence[] {
  return contestedElections(sources).flatMap(({ record, winner, rivals }) => {
    if (winner === undefined || rivals.every(({ state }) => state.endOffset === winner.state.endOffset)) return [];
    const ends = [winner, ...rivals].map(({ broker, state }) => `${offsetText(state.endOffset)} on ${broker}`);
    const text = `When last polled before the election for epoch ${record.masterEpoch}, the logs ended at ${ends.join(' and ')}.`;
    return { atMs: record.atMs, text, role: 'context', evidence: winner.state.evidence } as const;
  });
}
