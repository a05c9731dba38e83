import { stringEditDistance } from '../../../reference-impl/base/edit-distance.ts';

/** A name is close to the input if their difference, from 0 to 1, is at most this value. */
const differenceMax = 1 / 2;
/** The cost of an omitted character when one text is a substring of the other. A mistyped character costs 1. */
const omissionCost = 0.3;
/** The minimum length for a substring match. Shorter texts occur in nearly every name. */
const substringLengthMin = 3;

export function sortBySimilarity(typed: string, names: readonly string[]): string[] {
  const farOff = (name: string) => {
    const difference = differenceOf(typed, name);
    return difference <= differenceMax ? difference : 1;
  };
  return [...names].sort((a, b) => farOff(a) - farOff(b));
}

export function closestName(typed: string, names: readonly string[]): string | null {
  const [best] = sortBySimilarity(typed, names);
  return best !== undefined && differenceOf(typed, best) <= differenceMax ? best : null;
}

/** A suggestion to append to an error message, such as ` Did you mean pair?`, or ''. */
export function didYouMean(typed: string, names: readonly string[]): string {
  const meant = closestName(typed, names);
  return meant === null ? '' : ` Did you mean ${meant}?`;
}

/** The difference from 0 (equal) to 1 (nothing in common). A path also matches by its last component. */
function differenceOf(typed: string, name: string): number {
  const lowerTyped = typed.toLowerCase();
  const whole = name.toLowerCase();
  const last = whole.slice(whole.lastIndexOf('/') + 1);
  return Math.min(
    ...[whole, last].map((text) =>
      Math.min(editDistanceRatio(lowerTyped, text), substringDifference(lowerTyped, text)),
    ),
  );
}

function substringDifference(a: string, b: string): number {
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  if (short.length < substringLengthMin || !long.includes(short)) return 1;
  return omissionCost * (1 - short.length / long.length);
}

export function editDistanceRatio(a: string, b: string): number {
  return a === b ? 0 : stringEditDistance(a, b) / Math.max(a.length, b.length);
}
