// One log of all servers and the lab, in the order of time.
import { impacts } from '../../../operate/explain/diagnosis/signatures.ts';
import { type Entry, entryId } from './entry.ts';

export interface MergedRow {
  readonly entry: Entry;
  /** Shown before the reader asks for all lines. */
  readonly isKey: boolean;
}

export interface MergedLog {
  readonly rows: readonly MergedRow[];
  /** The first entry that matters, at which the log opens. */
  readonly opening: Entry | undefined;
}

interface Sources {
  readonly servers: readonly Entry[];
  readonly lab: readonly Entry[];
  /** The evidence of the story. */
  readonly cited: readonly Entry[];
}

/** @param troubleMs when the events began that led to the failure */
export function mergeLogs({ servers, lab, cited }: Sources, troubleMs: number): MergedLog {
  const byId = new Map([...lab, ...cited, ...servers].map((entry) => [entryId(entry), entry]));
  const citedIds = new Set(cited.map(entryId));
  const entries = [...byId.values()].sort((a, b) => a.atMs - b.atMs);
  // A server that repeats itself counts once before the trouble, and once after it has begun.
  const said = new Set<string>();
  const rows = entries.map((entry) => {
    const topic = `${entry.source} ${entry.atMs < troubleMs} ${topicOf(entry)}`;
    const isNew = isNotable(entry, troubleMs) && !said.has(topic);
    said.add(topic);
    return { entry, isKey: isNew || citedIds.has(entryId(entry)) };
  });
  return { rows, opening: openingOf(rows, troubleMs) };
}

/** Apache's servers log warnings in normal operation, whereas Switchlab's own, whose lines have fields, does not. */
function isNotable({ atMs, meaning, level, fields }: Entry, troubleMs: number): boolean {
  // The cluster worked until the trouble began, so earlier symptoms matter only if they concern a start or data.
  if (meaning?.kind === 'symptom' && atMs < troubleMs && (meaning.rank ?? -1) > impacts.indexOf('data')) return false;
  if (meaning !== undefined) return meaning.kind !== 'routine';
  return level === 'error' || (level === 'warn' && fields !== undefined);
}

/** A decision or a truncation is always news. Other lines repeat those that begin with the same words. */
function topicOf(entry: Entry): string {
  const { meaning, level, text } = entry;
  if (meaning === undefined) return `${level} ${text.slice(0, 80).replaceAll(/\d+/g, '').slice(0, 30)}`;
  return meaning.topic ?? entryId(entry);
}

function openingOf(rows: readonly MergedRow[], troubleMs: number): Entry | undefined {
  const keys = rows.filter(({ isKey }) => isKey).map(({ entry }) => entry);
  const later = keys.filter(({ atMs, isCoarse }) => atMs + (isCoarse ? 999 : 0) >= troubleMs);
  const marked = later.filter(({ meaning }) => meaning !== undefined);
  // A fault has many symptoms, but it is the servers' reactions that lose messages.
  return marked.find(({ meaning }) => meaning!.kind !== 'symptom') ?? marked[0] ?? later[0] ?? keys.at(-1);
}
