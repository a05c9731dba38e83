import { stringEditDistance } from '../../../reference-impl/base/edit-distance.ts';

/** A name is close if it differs by at most this fraction. */
const differenceMax = 1 / 2;
/** The weight of omitted characters when the input is a substring, which is less than that of typos. */
const partPrice = 0.3;
/** The minimum length for a substring match. Shorter texts occur in nearly every name. */
const partLeast = 3;

export function nearestFirst(typed: string, names: readonly string[]): string[] {
  const farOff = (name: string) => {
    const difference = differenceOf(typed, name);
    return difference <= differenceMax ? difference : 1;
  };
  return [...names].sort((a, b) => farOff(a) - farOff(b));
}

export function closestName(typed: string, names: readonly string[]): string | null {
  const [best] = nearestFirst(typed, names);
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
    ...[whole, last].map((text) => Math.min(editDistanceRatio(lowerTyped, text), partOff(lowerTyped, text))),
  );
}

function partOff(a: string, b: string): number {
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  if (short.length < partLeast || !long.includes(short)) return 1;
  return partPrice * (1 - short.length / long.length);
}

export function editDistanceRatio(a: string, b: string): number {
  return a === b ? 0 : stringEditDistance(a, b) / Math.max(a.length, b.length);
}
