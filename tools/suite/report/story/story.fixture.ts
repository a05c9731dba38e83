// A group of three replicas, whose master broker-a-0 acknowledges a message at offset 500 after 5 s.
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { LogEndSample } from '../../../lab/run/log-ends.ts';
import type { MergedLogEntry } from '../logs/entry.ts';
import { failureEntry } from '../logs/lab-entries.ts';
import type { ScenarioResult } from '../types.ts';
import type { LostMessage } from './lost-messages.ts';
import { replicaHistories } from './replica-logs.ts';
import type { StorySources } from './story.ts';

const group = 'broker-a';
const nameOf = (replica: number) => `${group}-${replica}`;

export function record(
  second: number,
  master: number | null,
  masterEpoch: number,
  members: readonly number[],
): TimedEvent {
  return {
    kind: 'record',
    atMs: second * 1000,
    controller: 'controller-0',
    group,
    master: master === null ? null : nameOf(master),
    masterEpoch,
    syncStateSetEpoch: second,
    inSync: members.map(nameOf),
    ids: { [nameOf(0)]: 1, [nameOf(1)]: 2, [nameOf(2)]: 3 },
  };
}

export function processEvent(second: number, replica: number, what: string): TimedEvent {
  return {
    kind: 'process',
    atMs: second * 1000,
    process: nameOf(replica),
    what,
    ...(what.startsWith('ended') && { isExit: true }),
  };
}

/** @param starts where the epochs 1, 2 … begin */
export function poll(second: number, replica: number, endOffset: number, starts = [0]): LogEndSample {
  const epochs = starts.map((startOffset, i) => ({ epoch: i + 1, startOffset }));
  return { atMs: second * 1000, askedMs: second * 1000 - 20, broker: nameOf(replica), group, endOffset, epochs };
}

export function loggedCut(second: number, replica: number, fromOffset: number, toOffset: number): MergedLogEntry {
  const meaning = { kind: 'truncation', note: '', cut: { fromOffset, toOffset } } as const;
  const source = nameOf(replica);
  return { source, file: `${source}.log`, line: 7, atMs: second * 1000, level: 'info', text: '', meaning };
}

export function sourcesOf(
  timeline: readonly TimedEvent[],
  polls: readonly LogEndSample[],
  entries: readonly MergedLogEntry[] = [],
): StorySources {
  const steps: ScenarioResult['steps'] = [];
  return {
    scenario: { startedMs: 0, steps } as ScenarioResult,
    timeline,
    replicas: replicaHistories(polls, entries),
    entries,
    failure: failureEntry(20_000, 'The check fails.'),
  };
}

const send = {
  key: 'k',
  brokerName: group,
  sentMs: 4990,
  answeredMs: 5000,
  outcome: 'SEND_OK',
  offsetMsgId: null,
} as const;
export const lostMessage: LostMessage = {
  send,
  broker: nameOf(0),
  offset: 500,
  file: 'attempts.jsonl',
  companions: [send],
  recorded: [{ send, broker: nameOf(0) }],
  total: 1,
  foundIn: [],
};
