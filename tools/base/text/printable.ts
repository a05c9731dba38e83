const signs: Readonly<Record<string, string>> = { '\n': '⏎', '\t': '⇥' };

/** Invisible characters, and control characters that a terminal interprets. */
export const unprintablePattern = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu;

/** Returns the text on one line, with each unprintable character replaced by a symbol or an escape sequence. */
export function escapeUnprintable(text: string): string {
  return text.replaceAll(
    unprintablePattern,
    (it) => signs[it] ?? `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Like `escapeUnprintable`, but keeps line breaks and tabs, so that a script can be pasted. */
export function escapeUnprintableInLines(text: string): string {
  return text.replaceAll(/[^\n\t]+/g, escapeUnprintable);
}
