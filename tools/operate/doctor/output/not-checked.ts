import { oneLine } from '../../../base/text/one-line.ts';
import type { LeftOut } from '../../../model/deployment/platforms/workload.ts';

export function notCheckedText(item: LeftOut): string {
  return lineOf([item]);
}

const reasonsShown = 10;
const placesShown = 3;

/** Reports unchecked items for the terminal: one line per reason, and a count of those omitted. */
export function notCheckedLines(leftOut: readonly LeftOut[]): string[] {
  const groups = [...Map.groupBy(leftOut, ({ why }) => why).values()];
  const lines = groups.slice(0, reasonsShown).map(lineOf);
  const hidden = groups.slice(reasonsShown).flat().length;
  const isAbridged = hidden > 0 || groups.some(({ length }) => length > placesShown);
  return isAbridged ? [...lines, `${hidden > 0 ? `Not checked: ${hidden} more. ` : ''}--json lists them all.`] : lines;
}

function lineOf(items: readonly LeftOut[]): string {
  const places = items.map(({ path, line }) => (line > 1 ? `${path}:${line}` : path));
  return oneLine(`Not checked: ${abridged(places, placesShown)} (${items[0]!.why})`);
}

export function abridged(names: readonly string[], shown: number): string {
  return `${names.slice(0, shown).join(', ')}${names.length > shown ? ` and ${names.length - shown} more` : ''}`;
}

export function incompleteText(count: number): string {
  return `The check is incomplete: ${count} ${count === 1 ? 'item was' : 'items were'} not checked.`;
}
