const signs: Readonly<Record<string, string>> = { '\n': '⏎', '\t': '⇥' };

/** Invisible characters, and control characters that a terminal interprets. */
export const unprintable = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu;

/** The text on one line, with a sign or an escape for each unprintable character. */
export function printable(text: string): string {
  return text.replaceAll(unprintable, (it) => signs[it] ?? `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Like `printable`, but line breaks and tabs stay, so that a script can be pasted. */
export function printableLines(text: string): string {
  return text.replaceAll(/[^\n\t]+/g, printable);
}
