/** The words of a `command:` or `entrypoint:` given as a single string. */
export interface ComposeWords {
  readonly words: readonly string[];
  /** The text that Docker Compose silently drops: everything from the first unquoted `;`, `&`, `|`, `<` or `>`. */
  readonly dropped: string;
}

/** Splits a string as Docker Compose 2 does: at unquoted whitespace, stopping at the first shell operator. */
export function splitComposeWords(text: string): ComposeWords {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  for (let at = 0; at < text.length; at++) {
    const next = text[at]!;
    if (next === '\\' && quote !== "'") word = (word ?? '') + (text[++at] ?? '');
    else if (next === quote) quote = null;
    else if (quote !== null) word += next;
    else if (next === '"' || next === "'") {
      quote = next;
      word = word ?? '';
    } else if (/[;&|<>]/.test(next))
      return { words: word === null ? words : [...words, word], dropped: text.slice(at) };
    else if (!/\s/.test(next)) word = (word ?? '') + next;
    else if (word !== null) {
      words.push(word);
      word = null;
    }
  }
  return { words: word === null ? words : [...words, word], dropped: '' };
}
