import { inputLimits } from '../../../../base/input/input-limits.ts';
import type { ShellPiece } from './shell-piece.ts';

/**
 * Expands the variables of a shell script. A variable is resolved only if the script always assigns it the same value;
 * all others stay unresolved.
 */
export class ShellVariables {
  readonly #values: ReadonlyMap<string, string>;
  readonly #assigned: ReadonlySet<string>;
  /**
   * The number of bytes that expansions may still add. Nested variables can grow exponentially, so they stay unresolved
   * once this budget is spent.
   */
  #bytesLeft: number = inputLimits.expandedBytes;

  constructor(commands: readonly (readonly ShellPiece[])[] = []) {
    const texts = new Map<string, Set<string | null>>();
    for (const words of commands)
      for (const [name, text] of assignments(words)) texts.set(name, (texts.get(name) ?? new Set()).add(text));
    const single = [...texts].flatMap(([name, [value, ...others]]) =>
      typeof value === 'string' && others.length === 0 ? [[name, value] as const] : [],
    );
    this.#values = new Map(single);
    this.#assigned = new Set(texts.keys());
  }

  get hasAny(): boolean {
    return this.#assigned.size > 0;
  }

  /** Expands a line of a here-document. */
  expandLine(line: string): ShellPiece {
    return this.#expand(line, /[$`\\]/);
  }

  expandQuoted(text: string): ShellPiece {
    return this.#expand(text, /["$`\\]/);
  }

  /** The expansion that begins with the `$` or backquote at `start`, and its length in the text. */
  #expandAt(text: string, start: number): ShellPiece & { readonly length: number } {
    const rest = text.slice(start);
    const plain = /^\$([A-Za-z_]\w*)/.exec(rest) ?? /^\$\{([A-Za-z_]\w*)\}/.exec(rest);
    if (plain !== null) return { ...this.#value(plain[1]!, plain[0]), length: plain[0].length };
    const element = /^\$\{((\w+)\[\d+\])\}/.exec(rest);
    // Resolve an array element only if the script never assigns to the array's bare name, because that may replace the
    // whole array.
    if (element !== null && !this.#assigned.has(element[2]!))
      return { ...this.#value(element[1]!, element[0]), length: element[0].length };
    const withDefault = /^\$\{(\w+):?[-=]([^{}$`]*)\}/.exec(rest);
    if (withDefault !== null) {
      const [written, name, otherwise] = withDefault as unknown as [string, string, string];
      const known = this.#assigned.has(name) ? this.#value(name, written) : { text: otherwise, isUnresolved: false };
      return { ...known, length: written.length };
    }
    const length = lengthOfExpansion(rest);
    return { text: rest.slice(0, length), isUnresolved: length > 1, length };
  }

  #value(name: string, written: string): ShellPiece {
    const value = this.#values.get(name);
    if (value === undefined || value.length > this.#bytesLeft) return { text: written, isUnresolved: true };
    this.#bytesLeft -= Math.max(0, value.length - written.length);
    return { text: value, isUnresolved: false };
  }

  #expand(source: string, escapable: RegExp): ShellPiece {
    let text = '';
    let isUnresolved = false;
    for (let at = 0; at < source.length;) {
      const next = source[at]!;
      if (next === '\\' && escapable.test(source[at + 1] ?? '')) {
        text += source[at + 1];
        at += 2;
      } else if (next === '$' || next === '`') {
        const piece = this.#expandAt(source, at);
        text += piece.text;
        isUnresolved ||= piece.isUnresolved;
        at += piece.length;
      } else {
        text += next;
        at++;
      }
    }
    return { text, isUnresolved };
  }
}

/** Parses `A=1 B=2`, also after `export`. A value computed at run time is null. */
function assignments(words: readonly ShellPiece[]): (readonly [string, string | null])[] {
  const [first, ...rest] = words;
  if (first === undefined) return [];
  if (first.text === 'for' || first.text === 'read') return rest.map(({ text }) => [text, null]);
  const assignments = /^(export|local|readonly|declare|typeset)$/.test(first.text) ? rest : words;
  const pairs = assignments.map(({ text, isUnresolved }) => {
    const match = /^([A-Za-z_]\w*(?:\[\d+\])?)(\+?)=(.*)$/s.exec(text);
    return match === null ? null : ([match[1]!, isUnresolved || match[2] === '+' ? null : match[3]!] as const);
  });
  // Ignore the assignments in `A=1 command`, which apply only to that command.
  return pairs.includes(null) && assignments === words ? [] : pairs.filter((pair) => pair !== null);
}

/** Length of `$(…)`, `${…}`, backquotes or `$1` at the beginning of a text; 1 for a lone `$`. */
function lengthOfExpansion(text: string): number {
  if (text.startsWith('`')) {
    const end = text.indexOf('`', 1);
    return end < 0 ? text.length : end + 1;
  }
  const special = /^\$[\d#?*@!$-]/.exec(text);
  if (special !== null) return 2;
  if (!/^\$[({]/.test(text)) return 1;
  const [open, close] = text[1] === '(' ? '()' : '{}';
  let depth = 0;
  for (let at = 1; at < text.length; at++) {
    if (text[at] === open) depth++;
    if (text[at] === close && --depth === 0) return at + 1;
  }
  return text.length;
}
