import { SwitchlabError } from './errors.ts';

/**
 * Parses fastjson text: JSON plus unquoted keys, objects as map keys, single quotes and trailing commas.
 * - An object used as a key becomes a property named by its JSON text; see `objectKeyEntries`.
 * - An integer beyond 2^53 becomes a bigint.
 * - A `$ref` key (fastjson's back reference) is rejected. No RocketMQ response contains one.
 * Throws BODY_MALFORMED with the position.
 */
export function parseFastjson(text: string): unknown {
  // Try JSON.parse first, because it is faster. Skip it if the text may contain a long, which it would silently round;
  // a `$ref`, which it would keep; or an unquoted integer key, for which it would throw an expensive exception.
  if (!needsTolerance.test(text)) {
    try {
      return JSON.parse(text);
    } catch {
      // Not strict JSON. Fall back to the tolerant reader, which also reports the position of an error.
    }
  }
  return parseTolerantJson(text);
}

/** The entries of a map whose keys are objects, with each key parsed. */
export function objectKeyEntries<V>(map: Readonly<Record<string, V>>): [key: unknown, value: V][] {
  return Object.entries(map).map(([key, value]) => [parseFastjson(key), value]);
}

/**
 * Like `parseFastjson`, but without the JSON.parse fast path.
 * @param toNumber converts the text of a number
 */
export function parseTolerantJson(text: string, toNumber: (digits: string) => unknown = numberOf): unknown {
  const reader = new TolerantReader(text, toNumber);
  const value = reader.value(0);
  reader.finish();
  return value;
}

const needsTolerance = /\d{16}|\$ref|\{\d/;
const depthMax = 512;
const number = /[+-]?\d+(\.\d*)?([eE][+-]?\d+)?/y;
const name = /[A-Za-z_$][\w$.-]*/y;
const blanks = /\s*/y;
const commas = /[\s,]*/y;
const escapes: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v', '0': '\0' };
const words: Readonly<Record<string, unknown>> = { true: true, false: false, null: null };

class TolerantReader {
  readonly #text: string;
  readonly #toNumber: (digits: string) => unknown;
  #position = 0;

  constructor(text: string, toNumber: (digits: string) => unknown) {
    this.#text = text;
    this.#toNumber = toNumber;
  }

  value(depth: number): unknown {
    if (depth > depthMax) throw this.#malformed(`nested deeper than ${depthMax}`);
    this.#match(blanks);
    const first = this.#text[this.#position];
    if (first === '{') return this.#object(depth);
    if (first === '[') return this.#array(depth);
    if (first === '"' || first === "'") return this.#string(first);
    const digits = this.#match(number);
    if (digits !== '') return this.#toNumber(digits);
    const word = this.#match(name);
    if (Object.hasOwn(words, word)) return words[word];
    throw this.#malformed('a value was expected');
  }

  finish(): void {
    this.#match(blanks);
    if (this.#position < this.#text.length) throw this.#malformed('the end was expected');
  }

  #object(depth: number): object {
    const object: Record<string, unknown> = {};
    this.#position++;
    while (this.#more('}')) {
      const key = this.#key(depth);
      if (key === '$ref') throw this.#malformed('a $ref, which is not resolved');
      this.#match(blanks);
      if (this.#text[this.#position] !== ':') throw this.#malformed('":" was expected');
      this.#position++;
      const value = this.value(depth + 1);
      // Define a key named `__proto__` explicitly, because assigning to it would set the object's prototype.
      if (key === '__proto__')
        Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
      else object[key] = value;
    }
    return object;
  }

  #array(depth: number): unknown[] {
    const items: unknown[] = [];
    this.#position++;
    while (this.#more(']')) items.push(this.value(depth + 1));
    return items;
  }

  /** Skips whitespace and any number of commas. Returns false once `end` closes the list. */
  #more(end: string): boolean {
    const separator = this.#match(commas);
    if (this.#text[this.#position] === end) {
      this.#position++;
      return false;
    }
    const previous = this.#text[this.#position - separator.length - 1];
    if (separator.includes(',') || previous === '{' || previous === '[') return true;
    throw this.#malformed(`"," or "${end}" was expected`);
  }

  #key(depth: number): string {
    const first = this.#text[this.#position];
    if (first === '"' || first === "'") return this.#string(first);
    if (first === '{' || first === '[') return JSON.stringify(this.value(depth + 1));
    const key = this.#match(number) || this.#match(name);
    if (key === '') throw this.#malformed('a key was expected');
    return key;
  }

  #string(quote: string): string {
    let text = '';
    let start = ++this.#position;
    for (;;) {
      const character = this.#text[this.#position];
      if (character === undefined) throw this.#malformed('text without an end');
      if (character !== '\\' && character !== quote) {
        this.#position++;
        continue;
      }
      text += this.#text.slice(start, this.#position++);
      if (character === quote) return text;
      text += this.#escape();
      start = this.#position;
    }
  }

  #escape(): string {
    const character = this.#text[this.#position++] ?? '';
    if (character !== 'u' && character !== 'x') return escapes[character] ?? character;
    const length = character === 'u' ? 4 : 2;
    const hex = this.#text.slice(this.#position, this.#position + length);
    if (hex.length < length || !/^[\da-fA-F]+$/.test(hex)) throw this.#malformed('an escape that is none');
    this.#position += length;
    return String.fromCharCode(Number.parseInt(hex, 16));
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#position;
    const start = this.#position;
    // Use `test` rather than `exec`, because it allocates no result.
    if (pattern.test(this.#text)) this.#position = pattern.lastIndex;
    return this.#text.slice(start, this.#position);
  }

  #malformed(what: string): SwitchlabError {
    return new SwitchlabError('BODY_MALFORMED', `JSON, character ${this.#position}: ${what}.`, {
      fields: { position: this.#position, what },
    });
  }
}

function numberOf(digits: string): number | bigint {
  const value = Number(digits);
  const integer = !/[.eE]/.test(digits);
  return integer && !Number.isSafeInteger(value) ? BigInt(digits.replace('+', '')) : value;
}
