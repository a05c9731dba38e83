import { stringEditDistance } from '../base/edit-distance.ts';

/**
 * Returns the candidate with the smallest case-insensitive edit distance from `word`, or undefined if none is close
 * enough.
 * @param editsMax the largest accepted distance; by default a third of the word's length
 */
export function findClosestWord(
  word: string,
  candidates: readonly string[],
  editsMax = Math.floor(word.length / 3),
): string | undefined {
  let best: string | undefined;
  let fewest = editsMax + 1;
  for (const candidate of candidates) {
    // The length difference is a lower bound on the edit distance, so most candidates can be skipped.
    if (Math.abs(word.length - candidate.length) >= fewest) continue;
    const count = stringEditDistance(word.toLowerCase(), candidate.toLowerCase());
    if (count >= fewest) continue;
    fewest = count;
    best = candidate;
  }
  return best;
}
