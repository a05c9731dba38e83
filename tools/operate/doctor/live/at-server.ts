import type { ServerSnapshot } from '../../../model/cluster/snapshot.ts';
import type { Diagnostic } from '../rule.ts';
import { oneLine } from '../../../base/text/one-line.ts';

export function atServer(name: string, { address }: Pick<ServerSnapshot, 'address'>, text: string): Diagnostic {
  return { case: name, file: { path: address }, line: 1, text: oneLine(text) };
}

export function abbreviatedList(names: readonly string[], shown = 3): string {
  const more = names.length - shown;
  return `${names.slice(0, shown).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
