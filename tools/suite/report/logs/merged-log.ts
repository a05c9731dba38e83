// Merges the logs of all servers and the lab's events into one log, in time order.
import { faultImpacts } from '../../../operate/explain/diagnosis/signatures.ts';
import { type MergedLogEntry, entryId } from './entry.ts';

export interface MergedRow {
  readonly entry: MergedLogEntry;
  /** True if the row is a key line, which is shown even before the reader asks for all lines. */
  readonly isKey: boolean;
}

export interface MergedLog {
  readonly rows: readonly MergedRow[];
  /** The first significant entry, to which the log is scrolled when it opens. */
  readonly opening: MergedLogEntry | undefined;
}

interface Sources {
  readonly servers: readonly MergedLogEntry[];
  readonly lab: readonly MergedLogEntry[];
  /** The entries that the story cites as evidence. */
  readonly cited: readonly MergedLogEntry[];
}

/**
 * Merges the entries in time order, and marks the key lines.
 * @param troubleMs when the events that led to the failure began
 */
export function mergeLogs({ servers, lab, cited }: Sources, troubleMs: number): MergedLog {
  const byId = new Map([...lab, ...cited, ...servers].map((entry) => [entryId(entry), entry]));
  const citedIds = new Set(cited.map(entryId));
  const entries = [...byId.values()].sort((a, b) => a.atMs - b.atMs);
  // If a server repeats a line, mark it as a key line at most once before `troubleMs`, and once after.
  const said = new Set<string>();
  const rows = entries.map((entry) => {
    const topic = `${entry.source} ${entry.atMs < troubleMs} ${topicOf(entry)}`;
    const isNew = isNotable(entry, troubleMs) && !said.has(topic);
    said.add(topic);
    return { entry, isKey: isNew || citedIds.has(entryId(entry)) };
  });
  return { rows, opening: openingOf(rows, troubleMs) };
}

/**
 * Whether an entry can be a key line. A warning counts only if it comes from the reference server, whose lines have
 * fields, because Apache's servers log warnings in normal operation.
 */
function isNotable({ atMs, meaning, level, fields }: MergedLogEntry, troubleMs: number): boolean {
  // The cluster worked until `troubleMs`, so earlier symptoms matter only if they concern startup or data.
  if (meaning?.kind === 'symptom' && atMs < troubleMs && (meaning.rank ?? -1) > faultImpacts.indexOf('data'))
    return false;
  if (meaning !== undefined) return meaning.kind !== 'routine';
  return level === 'error' || (level === 'warn' && fields !== undefined);
}

/**
 * Returns the key by which repeated lines are detected. Every decision or truncation has a unique key. Unrecognized
 * lines count as repeats if they begin with the same words.
 */
function topicOf(entry: MergedLogEntry): string {
  const { meaning, level, text } = entry;
  if (meaning === undefined) return `${level} ${text.slice(0, 80).replaceAll(/\d+/g, '').slice(0, 30)}`;
  return meaning.topic ?? entryId(entry);
}

function openingOf(rows: readonly MergedRow[], troubleMs: number): MergedLogEntry | undefined {
  const keys = rows.filter(({ isKey }) => isKey).map(({ entry }) => entry);
  const later = keys.filter(({ atMs, isCoarse }) => atMs + (isCoarse ? 999 : 0) >= troubleMs);
  const marked = later.filter(({ meaning }) => meaning !== undefined);
  // Prefer a server's decision to a symptom. A fault has many symptoms, but it is the servers' reactions that lose
  // messages.
  return marked.find(({ meaning }) => meaning!.kind !== 'symptom') ?? marked[0] ?? later[0] ?? keys.at(-1);
}
