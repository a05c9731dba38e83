import { isSafeToQuote, wordSeparator } from './plain-values.ts';

/** The mark that replaces unchanged text that a diff leaves out. */
export const omissionMark = '…';

type Pair = readonly [before: string, after: string];

/** Separates the parts of a mount, a class path or a URL. */
const partSeparator = /(@(?!sha256:)|:(?=[/$])|\?)/;

/**
 * Abridges the old and new versions of a line to the words that differ. Unchanged text is shown only if it is known to
 * contain no secret.
 */
export function abridgeChangedLine(before: string, after: string): Pair {
  const pieces = aligned(before.split(wordSeparator), after.split(wordSeparator)).flatMap((words) =>
    words[0] === words[1] ? [words] : aligned(words[0].split(partSeparator), words[1].split(partSeparator)),
  );
  const shown: Pair[] = [];
  let unchanged = '';
  for (const piece of pieces) {
    if (piece[0] === piece[1]) unchanged += piece[0];
    else {
      // Always show the name of a variable whose value changes: a name is not a secret.
      const [, text = unchanged, name = ''] = /^((?:.*[\s"'])?)(\w+=["']?)$/s.exec(unchanged) ?? [];
      const shortened = abridged(text) + name;
      shown.push([shortened, shortened], piece);
      unchanged = '';
    }
  }
  const end = abridged(unchanged);
  return [shown.map(([text]) => text).join('') + end, shown.map(([, text]) => text).join('') + end];
}

function abridged(text: string): string {
  return isSafeToQuote(text) ? text : `${/^\s*/.exec(text)![0]}${omissionMark}${/\s$/.test(text) ? ' ' : ''}`;
}

/**
 * Pairs the items by position. If the lists differ in length, everything between their common prefix and suffix forms
 * one pair.
 */
function aligned(old: readonly string[], next: readonly string[]): Pair[] {
  if (old.length === next.length) return old.map((item, i) => [item, next[i]!]);
  const most = Math.min(old.length, next.length);
  let head = 0;
  let tail = 0;
  while (head < most - 1 && old[head] === next[head]) head++;
  while (head + tail < most - 1 && old.at(-1 - tail) === next.at(-1 - tail)) tail++;
  const middle = (items: readonly string[]) => items.slice(head, items.length - tail).join('');
  const same = (items: readonly string[]): Pair => [items.join(''), items.join('')];
  return [same(old.slice(0, head)), [middle(old), middle(next)], same(old.slice(old.length - tail))];
}
