import type { ServerSnapshot } from '../../../model/cluster/snapshot.ts';
import type { Diagnostic } from '../rule.ts';
import { oneLine } from '../../../base/text/one-line.ts';

/** A diagnostic located at a running server's address. */
export function atServer(name: string, { address }: Pick<ServerSnapshot, 'address'>, text: string): Diagnostic {
  return { case: name, file: { path: address }, line: 1, text: oneLine(text) };
}

/** Abbreviates a list of names: `a, b, c and 4 more`. */
export function abbreviatedList(names: readonly string[], shown = 3): string {
  const more = names.length - shown;
  return `${names.slice(0, shown).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
