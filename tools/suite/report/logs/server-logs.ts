// Reads the logs of a scenario's servers, and gives each recognized line its meaning.
import { statSync } from 'node:fs';
import path from 'node:path';
import { rcompare, valid } from 'semver';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { readFileSlice } from '../../../lab/machine/file-part.ts';
import { faultImpacts } from '../../../operate/explain/diagnosis/signatures.ts';
import type { FoundLossTrace } from '../../../operate/explain/diagnosis/traces.ts';
import type { LogEvent } from '../../../operate/explain/input/evidence.ts';
import { type RecognizedLines, recognizeLines } from '../../../operate/explain/recognize.ts';
import type { ScenarioEvidence } from '../evidence.ts';
import type { ScenarioResult } from '../types.ts';
import { type MergedLogEntry, entryId, type LogLineMeaning } from './entry.ts';
import { eventMeaning, lineMeaning, type ReplicaNameLookup } from './meanings.ts';
import { parseLog } from './parse-log.ts';

/** Only this much of a log is read. */
export const logBytesMax = 32 * 1024 * 1024;

export interface ServerLogs {
  readonly entries: readonly MergedLogEntry[];
  /** The known causes of message loss whose characteristic lines appear in the logs. */
  readonly traces: readonly FoundLossTrace[];
  /** The files that are too large to be read to their end. */
  readonly partlyRead: readonly string[];
}

export function readServerLogs(scenario: ScenarioResult, { folder, logs, timeline }: ScenarioEvidence): ServerLogs {
  const texts = new Map(logs.map((file) => [file, readFileSlice(path.join(folder, file), 0, logBytesMax)]));
  const [newest = null] = (scenario.releases ?? []).filter((release) => valid(release) !== null).sort(rcompare);
  const recognized = recognizeLines(texts, newest);
  const entries = [...texts].flatMap(([file, text]) => {
    const source = processOf(file);

    const parsed = parseLog(source, file, text, logStartOf(file, timeline) ?? scenario.startedMs);
    const sourceGroup = groupOf(source, timeline);
    const namesFor = (group: unknown) => replicaNames(timeline, group ?? sourceGroup);
    const meanings = meaningsIn(file, recognized, namesFor);
    for (const [i, entry] of parsed.entries()) {
      const meaning = meanings.get(entryId(entry)) ?? lineMeaning(entry, namesFor(entry.fields?.brokerName));
      if (meaning !== undefined) parsed[i] = { ...entry, meaning };
    }
    return parsed;
  });
  const partlyRead = logs.filter((file) => statSync(path.join(folder, file)).size > logBytesMax);
  return { entries, traces: recognized.traces, partlyRead };
}

/** When the process that wrote a log first started. */
export function logStartOf(file: string, timeline: readonly TimedEvent[]): number | undefined {
  return timeline.find((event) => event.kind === 'process' && event.process === processOf(file))?.atMs;
}

/**
 * Returns the name of the process that wrote a log file. The file is `broker-a-0.log`, or a distribution's
 * `broker-a-0-logs/…/store.log`.
 */
function processOf(file: string): string {
  return file.replace(/(?:-logs\/.*|\.log)$/, '');
}

/**
 * Returns the meanings of a file's recognized lines, by entry id. If a line has several, a trace takes precedence over
 * an event, and an event over a symptom.
 */
function meaningsIn(
  file: string,
  { events, symptoms, traces }: RecognizedLines,
  namesFor: (group: unknown) => ReplicaNameLookup,
): Map<string, LogLineMeaning> {
  const meanings = new Map<string, LogLineMeaning>();
  for (const symptom of symptoms.filter((found) => found.file === file).reverse()) {
    const { id, impact } = symptom.signature;
    const meaning = { kind: 'symptom', note: symptom.text, topic: id, rank: faultImpacts.indexOf(impact) } as const;
    meanings.set(entryId(symptom), impact === 'notice' ? { kind: 'routine', note: symptom.text } : meaning);
  }
  for (const { text, places, issue } of traces) {
    for (const place of places)
      meanings.set(entryId(place), { kind: 'trace', note: `Part of the trace of ${issue.id}.` });
    meanings.set(entryId(places.at(-1)!), { kind: 'trace', note: text, rank: -1 });
  }
  let logEnd: LogEvent | undefined;
  for (const event of events.filter(({ place }) => place.file === file)) {
    if (event.what === 'logEnds') logEnd = event;
    const meaning = eventMeaning(event, logEnd, namesFor(event.words.group));
    const known = meanings.get(entryId(event.place));
    if (known?.kind === 'trace') meanings.set(entryId(event.place), { ...meaning, ...known });
    else if (known === undefined || meaning.kind !== 'routine') meanings.set(entryId(event.place), meaning);
  }
  return meanings;
}

function groupOf(broker: string, timeline: readonly TimedEvent[]): string | undefined {
  const records = timeline.filter((event) => event.kind === 'record');
  return records.find(({ ids }) => ids?.[broker] !== undefined)?.group;
}

function replicaNames(timeline: readonly TimedEvent[], group: unknown): ReplicaNameLookup {
  return (id) => {
    const assigned = timeline.flatMap((event) =>
      event.kind === 'record' && event.group === group ? Object.entries(event.ids ?? {}) : [],
    );
    return assigned.findLast(([, known]) => known === Number(id))?.[0] ?? `broker ${String(id)}`;
  };
}
