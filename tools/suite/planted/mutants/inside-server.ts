// This module runs only inside a server with mutants. One build serves every attempt, which sets these variables.
import { appendFileSync } from 'node:fs';

const active = process.env.SWITCHLAB_MUTANTS!.split(',').map(Number);
const reachedFile = process.env.SWITCHLAB_MUTANTS_REACHED!;
const reached = new Set<number>();

/** Records that the code of a mutant has run, and returns whether that mutant is switched on. */
export function isMutant(id: number): boolean {
  if (!reached.has(id)) appendFileSync(reachedFile, `${id}\n`);
  reached.add(id);
  return active.includes(id);
}
