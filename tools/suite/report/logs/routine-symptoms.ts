import { faultImpacts } from '../../../operate/explain/diagnosis/signatures.ts';
import type { MergedLogEntry } from './entry.ts';

const settlingMs = 1000;

/**
 * Reclassifies as routine the symptoms that a broker logs just after it changes its role, unless they concern data.
 * Such a broker logs closed connections, refused sends and a missing master even when all goes well.
 * @param entries in time order
 */
export function withRoutineAfterRoleChanges(entries: readonly MergedLogEntry[]): MergedLogEntry[] {
  const changedMs = new Map<string, number>();
  return entries.map((entry) => {
    const { source, atMs, meaning } = entry;
    if (meaning?.isDemotion || (meaning?.election && meaning.election.master === undefined))
      changedMs.set(source, atMs);
    const isSettling = atMs - (changedMs.get(source) ?? -Infinity) <= settlingMs;
    const isMild = meaning?.kind === 'symptom' && (meaning.rank ?? -1) > faultImpacts.indexOf('data');
    return isSettling && isMild ? { ...entry, meaning: { kind: 'routine', note: meaning.note } } : entry;
  });
}
