import { mistypedLetters } from '../base/edits.ts';

/**
 * The candidate with the fewest edits from `word` in any case, undefined when none is near.
 * @param editsMax how many count as near: unless told, a third of the word
 */
export function nearest(
  word: string,
  candidates: readonly string[],
  editsMax = Math.floor(word.length / 3),
): string | undefined {
  let best: string | undefined;
  let fewest = editsMax + 1;
  for (const candidate of candidates) {
    // The difference in length is a lower bound of the distance, and spares most comparisons.
    if (Math.abs(word.length - candidate.length) >= fewest) continue;
    const count = mistypedLetters(word.toLowerCase(), candidate.toLowerCase());
    if (count >= fewest) continue;
    fewest = count;
    best = candidate;
  }
  return best;
}
