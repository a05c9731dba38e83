import {
  type Alias,
  Composer,
  type CST,
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  type LineCounter,
  Parser,
} from 'yaml';
import { inputLimits } from './input-limits.ts';

export interface YamlDocuments {
  /** The parsed documents. There is always at least one: an empty text has one document without a value. */
  readonly documents: readonly Document.Parsed[];
  /**
   * The node that each alias refers to. This is recorded during parsing, because the YAML library would search the
   * whole document for every alias.
   */
  readonly targets: ReadonlyMap<Alias, unknown>;
}

export interface YamlError {
  readonly line: number;
  readonly why: string;
}

/**
 * Parses YAML, or returns the first syntax error or exceeded limit. The limits on depth and alias expansion make it
 * safe to walk the result recursively and follow its aliases.
 */
export function parseYamlWithinLimits(
  text: string,
  lines: LineCounter,
  options: { readonly uniqueKeys: boolean },
): YamlDocuments | YamlError {
  const documents: Document.Parsed[] = [];
  const expansion = new Expansion();
  try {
    for (const document of new Composer({ ...options, logLevel: 'silent' }).compose(
      tokens(text, lines),
      true,
      text.length,
    )) {
      const [error] = document.errors;
      if (error !== undefined) {
        const blank = describeBadWhitespace(text.split('\n')[lines.linePos(error.pos[0]).line - 1]);
        throw new YamlParseError(error.pos[0], blank ?? error.message.split('\n')[0]!);
      }
      expansion.add(document);
      documents.push(document);
    }
  } catch (thrown) {
    if (!(thrown instanceof YamlParseError)) throw thrown;
    return { line: Math.max(1, lines.linePos(thrown.offset).line), why: thrown.message };
  }
  return { documents, targets: expansion.targets };
}

/**
 * Describes a tab, no-break space or invisible character in a line, which can be mistaken for a space but is not one in
 * YAML. Returns null if the line has none.
 */
export function describeBadWhitespace(line = ''): string | null {
  if (/^\s*\t/.test(line)) return 'the line is indented with a tab, where only spaces are allowed';
  if (/^ *[^\S \r]/.test(line)) return 'a no-break space in the indentation, where only spaces are allowed';
  if (/[^\S \t\r]/.test(line)) return 'a no-break space in the line';
  return /\p{Cf}/u.test(line) ? 'an invisible character in the line' : null;
}

class YamlParseError extends Error {
  readonly offset: number;

  constructor(offset: number, why: string) {
    super(why);
    this.offset = offset;
  }
}

const tooDeep = `it is nested deeper than the limit of ${inputLimits.nesting} levels`;

/**
 * Yields the YAML parser's tokens, and throws if the nesting exceeds the limit. The depth is checked during parsing,
 * because the library's parser recurses once for each level.
 */
function* tokens(text: string, lines: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // Besides the collections, the stack holds the document and the current scalar.
    if (parser.stack.length > inputLimits.nesting + 2) throw new YamlParseError(parser.offset, tooDeep);
  }
  yield* parser.end();
}

/** The size and depth of a node with its aliases expanded. */
interface Extent {
  readonly values: number;
  readonly depth: number;
  /** A map's members by key, including merged ones, or a list's by index. */
  readonly members: ReadonlyMap<unknown, Extent>;
}

const leaf: Extent = { values: 1, depth: 0, members: new Map() };

/** Resolves aliases and measures what they expand to, in one pass. */
class Expansion {
  readonly targets = new Map<Alias, unknown>();
  readonly #anchors = new Map<string, unknown>();
  readonly #extents = new Map<unknown, Extent>();
  /** Values that aliases and merges have added to all documents so far. */
  #added = 0;

  add({ contents }: Document.Parsed): void {
    this.#anchors.clear();
    this.#measure(contents);
  }

  /**
   * Measures a node with its aliases expanded, and throws if a limit is exceeded.
   * @param mergedInto the map whose `<<` key has this node as its value
   */
  #measure(node: unknown, mergedInto?: unknown): Extent {
    if (!isNode(node)) return leaf;
    const offset = node.range?.[0] ?? 0;
    if (isAlias(node)) return this.#follow(node, mergedInto, offset);
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
    const members = new Map<unknown, Extent>();
    if (isSeq(node)) for (const [i, item] of node.items.entries()) members.set(i, this.#measure(item, mergedInto));
    for (const { key, value } of isMap(node) ? node.items : []) {
      this.#measure(key);
      const name = isScalar(key) ? key.value : key;
      const extent = this.#measure(value, name === '<<' ? node : undefined);
      if (name !== '<<') members.set(name, extent);
      else
        this.#merge(
          members,
          isSeq(isAlias(value) ? this.targets.get(value) : value) ? [...extent.members.values()] : [extent],
          offset,
        );
    }
    const extent = isScalar(node) ? leaf : extentOf(members);
    if (extent.depth > inputLimits.nesting) throw new YamlParseError(offset, tooDeep);
    if (node.anchor !== undefined) this.#extents.set(node, extent);
    return extent;
  }

  #merge(members: Map<unknown, Extent>, maps: readonly Extent[], offset: number): void {
    for (const map of maps)
      for (const [name, member] of map.members) {
        this.#count(members.has(name) ? 1 : member.values, offset);
        if (!members.has(name)) members.set(name, member);
      }
  }

  #follow(alias: Alias, mergedInto: unknown, offset: number): Extent {
    const target = this.#anchors.get(alias.source);
    this.targets.set(alias, target);
    const extent = this.#extents.get(target);
    // A merge of a map into itself adds nothing, and an alias without an anchor has no value.
    if (target === undefined || target === mergedInto) return leaf;
    if (extent === undefined) throw new YamlParseError(offset, `the alias *${alias.source} is inside its own anchor`);
    if (mergedInto === undefined) this.#count(extent.values, offset);
    return extent;
  }

  #count(values: number, offset: number): void {
    this.#added += values;
    if (this.#added > inputLimits.yamlValues)
      throw new YamlParseError(offset, `its aliases expand to more than the limit of ${inputLimits.yamlValues} values`);
  }
}

function extentOf(members: ReadonlyMap<unknown, Extent>): Extent {
  let values = 1;
  let depth = 1;
  for (const member of members.values()) {
    values += member.values;
    depth = Math.max(depth, member.depth + 1);
  }
  return { values, depth, members };
}
