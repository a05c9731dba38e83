import type { ServerSnapshot } from '../../../model/cluster/snapshot.ts';
import type { Diagnostic } from '../rule.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';

export function diagnosticAtServer(
  name: string,
  { address }: Pick<ServerSnapshot, 'address'>,
  text: string,
): Diagnostic {
  return { case: name, file: { path: address }, line: 1, text: toPrintableLine(text) };
}

export function abbreviatedList(names: readonly string[], shown = 3): string {
  const more = names.length - shown;
  return `${names.slice(0, shown).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
