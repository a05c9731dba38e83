// This module runs only inside a server with mutants. `plant.ts` fills in the two constants.
import { appendFileSync } from 'node:fs';

const active: readonly number[] = [];
const reachedFile = '';
const reached = new Set<number>();

/** Records that the code of a mutant has run, and returns whether that mutant is switched on. */
export function isMutant(id: number): boolean {
  if (!reached.has(id)) appendFileSync(reachedFile, `${id}\n`);
  reached.add(id);
  return active.includes(id);
}
