/** A character that is invisible or looks like an ASCII character, but that RocketMQ reads as a different character. */
export interface StrayCharacter {
  /** For example `a no-break space (U+00A0)` or `a full-width ＝ (U+FF1D)`. */
  readonly name: string;
  readonly at: number;
}

interface Kind {
  readonly characters: RegExp;
  /** How findings describe this kind of character. If the character is visible, it is appended to this description. */
  readonly name: string;
  readonly isVisible?: true;
  /** The intended ASCII text. */
  readonly means: string | ((character: string) => string);
}

const fullWidth = (character: string) => String.fromCharCode(character.charCodeAt(0) - 0xfee0);

const kinds: readonly Kind[] = [
  // oxlint-disable-next-line no-control-regex -- `grep --color` and terminals put these sequences around words
  { characters: /\u001b\[[\d;]*[mK]/, name: 'a colour code', means: '' },
  { characters: /[\u00a0\u2007\u202f]/, name: 'a no-break space', means: ' ' },
  { characters: /[\u200b\u2060\ufeff]/, name: 'an invisible zero-width space', means: '' },
  { characters: /[\u00ad\u200c-\u200f\u202a-\u202e\u2066-\u2069]/, name: 'an invisible character', means: '' },
  { characters: /\u3000/, name: 'a full-width space', means: ' ' },
  {
    characters: /[\u2000-\u2006\u2008-\u200a\u205f\u2028\u2029\u0085]/,
    name: 'a non-ASCII space',
    means: ' ',
  },
  { characters: /[\uff01-\uff5e]/, name: 'a full-width', isVisible: true, means: fullWidth },
  { characters: /[\u3001\u3002]/, name: 'a Chinese', isVisible: true, means: (it) => (it === '。' ? '.' : ',') },
  { characters: /[\u2010-\u2015\u2212]/, name: 'a dash', isVisible: true, means: '-' },
  { characters: /[\u201c-\u201f\u00ab\u00bb]/, name: 'a curly', isVisible: true, means: '"' },
  { characters: /[\u2018-\u201b]/, name: 'a curly', isVisible: true, means: "'" },
  // oxlint-disable-next-line no-control-regex -- they are what is looked for
  { characters: /[\u0000-\u0008\u000b\u000e-\u001f\u007f]/, name: 'a control character', means: '' },
];

/**
 * Returns a stray character in the text, or null if there is none. The text must already have been decoded by
 * `decodedForDisplay`.
 */
export function findStrayCharacter(text: string): StrayCharacter | null {
  for (const { characters, name, isVisible } of kinds) {
    const at = text.search(characters);
    if (at < 0) continue;
    const code = text.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0');
    return { name: `${name}${isVisible ? ` ${text[at]}` : ''} (U+${code})`, at };
  }
  return null;
}

export function replaceStrayCharacters(text: string): string {
  return kinds.reduce(
    (result, { characters, means }) =>
      result.replaceAll(new RegExp(characters, 'g'), (it) => (typeof means === 'string' ? means : means(it))),
    text,
  );
}
