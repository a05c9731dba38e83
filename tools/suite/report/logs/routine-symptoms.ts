import { impacts } from '../../../operate/explain/diagnosis/signatures.ts';
import type { Entry } from './entry.ts';

const settlingMs = 1000;

/**
 * A broker that changes its role logs closed connections, refused sends and a missing master even when all goes well.
 * Those symptoms count as routine, unless they concern data.
 * @param entries in the order of time
 */
export function withRoutineAfterRoleChanges(entries: readonly Entry[]): Entry[] {
  const changedMs = new Map<string, number>();
  return entries.map((entry) => {
    const { source, atMs, meaning } = entry;
    if (meaning?.isDemotion || (meaning?.election && meaning.election.master === undefined))
      changedMs.set(source, atMs);
    const isSettling = atMs - (changedMs.get(source) ?? -Infinity) <= settlingMs;
    const isMild = meaning?.kind === 'symptom' && (meaning.rank ?? -1) > impacts.indexOf('data');
    return isSettling && isMild ? { ...entry, meaning: { kind: 'routine', note: meaning.note } } : entry;
  });
}
