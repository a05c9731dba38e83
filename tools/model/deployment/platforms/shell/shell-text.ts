import type { ShellLine, ShellPiece } from './shell-piece.ts';
import { ShellVariables } from './shell-variables.ts';

export interface ShellCommand {
  readonly line: number;
  readonly words: readonly ShellLine[];
  /** The targets of `>` and `>>`. */
  readonly outputs: readonly { readonly path: string; readonly appends: boolean }[];
  /** The source of `<`. */
  readonly inputFile?: string;
  readonly input: readonly ShellLine[] | null;
  readonly isPiped: boolean;
}

/**
 * Parses all commands of a shell script in order, including those in conditions, loops and functions. Never throws: any
 * remaining text that cannot be parsed becomes a single word.
 */
export function readShell(script: string, firstLine = 1): ShellCommand[] {
  const text = script.replaceAll(/\r\n?/g, '\n');
  let commands = new ShellReader(text, firstLine, new ShellVariables()).read();
  // Variables can refer to other variables. Each round resolves one more level.
  for (let round = 0; round < 3; round++) {
    const variables = new ShellVariables(commands.map(({ words }) => words));
    if (!variables.hasAny) break;
    commands = new ShellReader(text, firstLine, variables).read();
  }
  return commands;
}

interface Redirect {
  readonly kind: '>' | '>>' | '<<' | '<<-' | '<<<' | '<';
  readonly word: ShellPiece & { readonly isQuoted: boolean };
}

class ShellReader {
  readonly #text: string;
  readonly #variables: ShellVariables;
  #at = 0;
  #line: number;
  #commands: ShellCommand[] = [];
  #words: ShellLine[] = [];
  #redirects: Redirect[] = [];
  #commandLine = 1;
  #isPiped = false;
  /** Pending here-documents, whose text starts on the next line, with the index of their command. */
  #waiting: { readonly redirect: Redirect; readonly command: number }[] = [];

  constructor(text: string, firstLine: number, variables: ShellVariables) {
    this.#text = text;
    this.#line = firstLine;
    this.#variables = variables;
  }

  read(): ShellCommand[] {
    while (this.#at < this.#text.length) {
      const rest = this.#text.slice(this.#at, this.#at + 4);
      const redirect = /^\d?(&>>?|<<<|<<-?|>>|>\||[<>](?!&))/.exec(rest);
      if (rest.startsWith('\\\n')) this.#skip(2);
      else if (/^[^\S\n]/.test(rest)) this.#skip(1);
      else if (rest.startsWith('\n')) this.#newLine();
      else if (rest.startsWith('#')) this.#skip(this.#until('\n') - this.#at);
      else if (redirect !== null) this.#readRedirect(redirect);
      else if (/^\d?[<>]&/.test(rest))
        this.#skip(/^\d?[<>]&[\d-]*/.exec(this.#text.slice(this.#at, this.#at + 9))![0].length);
      else if (/^[;&|()]/.test(rest)) this.#operator(/^(\|\||&&|;;|[;&|()])/.exec(rest)![0]);
      else {
        if (this.#words.length === 0) this.#commandLine = this.#line;
        const line = this.#line;
        const { isQuoted, text, isUnresolved } = this.#word();
        if (/^\w+=$/.test(text) && this.#text[this.#at] === '(')
          this.#words.push(...this.#array(text.slice(0, -1), line));
        // Skip keywords such as `{` and `then`: they open a list of commands, and are not part of the first command.
        else if (isQuoted || this.#words.length > 0 || !/^([{}!]|then|do|else|time)$/.test(text))
          this.#words.push({ text, isUnresolved, line });
      }
    }
    this.#end();
    return this.#commands;
  }

  /**
   * Reads an array assignment `NAME=(a b)` as the assignments `NAME[0]=a NAME[1]=b`. If the indexes are uncertain, NAME
   * is marked unresolved.
   */
  #array(name: string, line: number): ShellLine[] {
    const items: Redirect['word'][] = [];
    this.#skip(1);
    while (this.#at < this.#text.length && this.#text[this.#at] !== ')') {
      const next = this.#text[this.#at]!;
      if (next === '#') this.#skip(this.#until('\n') - this.#at);
      else if (this.#text.startsWith('\\\n', this.#at) || /[\s;&|(<>]/.test(next)) this.#skip(1);
      else items.push(this.#word());
    }
    this.#skip(1);
    if (items.some(({ text, isUnresolved, isQuoted }) => isUnresolved || (!isQuoted && /^$|[\s[{*?]/.test(text))))
      return [{ text: `${name}=`, isUnresolved: true, line }];
    return items.map(({ text }, i) => ({ text: `${name}[${i}]=${text}`, isUnresolved: false, line }));
  }

  #skip(count: number): void {
    for (const end = Math.min(this.#at + count, this.#text.length); this.#at < end; this.#at++)
      if (this.#text[this.#at] === '\n') this.#line++;
  }

  #until(mark: string): number {
    const end = this.#text.indexOf(mark, this.#at);
    return end < 0 ? this.#text.length : end;
  }

  #operator(operator: string): void {
    this.#end();
    this.#isPiped = operator === '|';
    this.#skip(operator.length);
  }

  #end(): void {
    if (this.#words.length === 0 && this.#redirects.length === 0) return;
    for (const redirect of this.#redirects)
      if (/^<<-?$/.test(redirect.kind)) this.#waiting.push({ redirect, command: this.#commands.length });
    const outputs = this.#redirects.filter(({ kind }) => kind.startsWith('>'));
    const string = this.#redirects.find(({ kind }) => kind === '<<<');
    const file = this.#redirects.find(({ kind }) => kind === '<');
    this.#commands.push({
      ...(file !== undefined && { inputFile: file.word.text }),
      line: this.#commandLine,
      words: this.#words,
      outputs: outputs.map(({ kind, word }) => ({ path: word.text, appends: kind === '>>' })),
      input:
        string === undefined
          ? null
          : [{ text: string.word.text, isUnresolved: string.word.isUnresolved, line: this.#commandLine }],
      isPiped: this.#isPiped,
    });
    this.#words = [];
    this.#redirects = [];
    this.#isPiped = false;
  }

  #newLine(): void {
    const isContinued = this.#isPiped && this.#words.length === 0;
    this.#end();
    this.#isPiped = isContinued;
    this.#skip(1);
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { redirect, command } of waiting) {
      this.#commands[command] = { ...this.#commands[command]!, input: this.#hereDocument(redirect) };
    }
  }

  #readRedirect([sign]: RegExpExecArray): void {
    if (this.#words.length === 0) this.#commandLine = this.#line;
    this.#skip(sign.length);
    while (/[^\S\n]/.test(this.#text[this.#at] ?? '')) this.#skip(1);
    const kind = sign.replace(/^\d/, '').replace(/^&/, '').replace('|', '') as Redirect['kind'];
    const word = this.#word();
    // Ignore redirections of standard error, which never produce a configuration.
    if (!sign.startsWith('2')) this.#redirects.push({ kind, word });
  }

  #hereDocument({ kind, word }: Redirect): ShellLine[] {
    const lines: ShellLine[] = [];
    while (this.#at < this.#text.length) {
      const line = this.#line;
      const raw = this.#text.slice(this.#at, this.#until('\n'));
      this.#skip(raw.length + 1);
      const text = kind === '<<-' ? raw.replace(/^\t+/, '') : raw;
      if (text === word.text) break;
      lines.push({ ...(word.isQuoted ? { text, isUnresolved: false } : this.#variables.expandLine(text)), line });
    }
    return lines;
  }

  /** Reads one word, up to the next blank or operator outside of quotes. */
  #word(): Redirect['word'] {
    let text = '';
    let isUnresolved = false;
    let isQuoted = false;
    const add = (piece: ShellPiece) => {
      text += piece.text;
      isUnresolved ||= piece.isUnresolved;
    };
    while (this.#at < this.#text.length && !/[\s;&|()<>]/.test(this.#text[this.#at]!)) {
      const next = this.#text[this.#at]!;
      if (next === '\\') {
        if (this.#text[this.#at + 1] !== '\n') text += this.#text[this.#at + 1] ?? '';
        this.#skip(2);
        isQuoted = true;
      } else if (next === "'" || next === '"') {
        isQuoted = true;
        const end = endOfQuote(this.#text, this.#at);
        const inside = this.#text.slice(this.#at + 1, end);
        add(next === "'" ? { text: inside, isUnresolved: false } : this.#variables.expandQuoted(inside));
        this.#skip(end + 1 - this.#at);
      } else if (next === '$' || next === '`') {
        const { length, ...piece } = this.#variables.expandAt(this.#text, this.#at);
        add(piece);
        this.#skip(length);
      } else {
        text += next;
        this.#skip(1);
      }
    }
    // Skip an unrecognized operator, so that the reader always advances.
    if (text === '' && !isQuoted && !isUnresolved && /[<>]/.test(this.#text[this.#at] ?? '')) this.#skip(1);
    return { text, isUnresolved, isQuoted };
  }
}

function endOfQuote(text: string, start: number): number {
  const quote = text[start]!;
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === quote) return at;
    if (quote === '"' && text[at] === '\\') at++;
  }
  return text.length;
}
