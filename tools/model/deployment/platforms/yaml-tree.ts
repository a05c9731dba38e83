import { type Alias, isAlias, isMap, isNode, isScalar, isSeq, LineCounter, type Scalar } from 'yaml';
import { parseYamlWithinLimits } from '../../../base/input/yaml-documents.ts';

type Entries = readonly (readonly [string, YamlTree])[];

/**
 * A YAML node with its line number. A missing node is represented too: it has no text and no items, and has the line
 * number of its nearest existing parent.
 */
export class YamlTree {
  readonly line: number;
  /** Compose's `!reset` or `!override` tag, which stops the value from being merged with that of earlier files. */
  readonly mark: 'reset' | 'override' | null;
  readonly #node: unknown;
  readonly #in: Source;

  constructor(node: unknown, line: number, source: Source) {
    const tag = isNode(node) && 'tag' in node ? node.tag : undefined;
    this.mark = tag === '!reset' ? 'reset' : tag === '!override' ? 'override' : null;
    // Compose ignores the value after `!reset`.
    this.#node = this.mark === 'reset' ? null : isAlias(node) ? source.targets.get(node) : node;
    this.line = line;
    this.#in = source;
  }

  /** The node at a path of keys. Its line is that of the last key. */
  at(...keys: readonly (string | number)[]): YamlTree {
    const [key, ...rest] = keys;
    if (key === undefined) return this;
    const below = this.entries.find(([name]) => name === String(key))?.[1] ?? this.#missing();
    return below.at(...rest);
  }

  get exists(): boolean {
    return this.#node !== null && this.#node !== undefined;
  }

  /** A scalar's text, with numbers and booleans as written; null for other nodes. */
  get text(): string | null {
    const scalar = this.scalar;
    if (scalar === null || scalar.value === null) return null;
    return typeof scalar.value === 'string' ? scalar.value : (scalar.source ?? null);
  }

  /** The kind of node. `nothing` means either a missing node or a key without a value. */
  get form(): 'map' | 'list' | 'text' | 'nothing' {
    if (isMap(this.#node)) return 'map';
    if (isSeq(this.#node)) return 'list';
    return this.text === null ? 'nothing' : 'text';
  }

  get scalar(): Scalar | null {
    return isScalar(this.#node) ? this.#node : null;
  }

  get number(): number | null {
    const text = this.text;
    return text === null || text.trim() === '' || Number.isNaN(Number(text)) ? null : Number(text);
  }

  get items(): readonly YamlTree[] {
    return isSeq(this.#node) ? this.entries.map(([, item]) => item) : [];
  }

  /**
   * The entries of a map, or of a list by index. A repeated key takes its last value. Keys merged with `<<` follow the
   * map's own, and the first merged value wins.
   */
  get entries(): Entries {
    if (!isSeq(this.#node) && !isMap(this.#node)) return [];
    const { entries } = this.#in;
    if (!entries.has(this.#node)) {
      // Cache an empty list first, so that a map that merges itself gets no entries from that merge, instead of
      // recursing forever.
      entries.set(this.#node, []);
      entries.set(this.#node, this.#read());
    }
    return entries.get(this.#node)!;
  }

  #read(): Entries {
    if (isSeq(this.#node)) return this.#node.items.map((item, i) => [String(i), this.#below(item, item)]);
    if (!isMap(this.#node)) return [];
    const directEntries = this.#node.items.map(({ key, value }) => {
      const name = isScalar(key) ? String(key.value) : String(key);
      return [name, this.#below(value, key)] as const;
    });
    const merged = directEntries
      .filter(([name]) => name === '<<')
      .flatMap(([, tree]) => (isSeq(tree.#node) ? tree.items : [tree]));
    const taken = merged.flatMap(({ entries }) => entries);
    const members = new Map(directEntries.filter(([name]) => name !== '<<'));
    for (const [name, tree] of taken) if (!members.has(name)) members.set(name, tree);
    return [...members];
  }

  get overridden(): Entries {
    if (!isMap(this.#node)) return [];
    const names = this.#node.items.map(({ key }) => (isScalar(key) ? String(key.value) : null));
    const last = new Map(names.map((name, i) => [name, i]));
    return this.#node.items.flatMap(({ key, value }, i) => {
      const name = names[i];
      return name && last.get(name)! > i ? [[name, this.#below(value, key)] as const] : [];
    });
  }

  /** A scalar's source text, including quotes and indentation, and its first line. */
  get written(): { readonly text: string; readonly line: number } {
    const [start, end] = this.scalar?.range ?? [0, 0];
    return { text: this.#in.text.slice(start, end), line: this.#in.lines.linePos(start).line };
  }

  /** The first line of a scalar's content. For a block scalar, that is the line after the `|` or `>`. */
  get textLine(): number {
    const { text, line } = this.written;
    return /^[|>]/.test(text) ? line + 1 : line;
  }

  #below(node: unknown, place: unknown): YamlTree {
    const start = isNode(place) ? place.range?.[0] : undefined;
    return new YamlTree(node, start === undefined ? this.line : this.#in.lines.linePos(start).line, this.#in);
  }

  #missing(): YamlTree {
    return new YamlTree(null, this.line, this.#in);
  }
}

interface Source {
  readonly text: string;
  readonly lines: LineCounter;
  readonly targets: ReadonlyMap<Alias, unknown>;
  /** Caches the entries of each node, so that a collection is read only once, however many aliases refer to it. */
  readonly entries: Map<unknown, Entries>;
}

/**
 * Parses the documents of a YAML or JSON file, tolerating copy-and-paste artifacts. If the file is invalid, returns the
 * line and description of the first error.
 */
export function readYamlTrees(written: string): readonly YamlTree[] | { readonly line: number; readonly why: string } {
  // Normalize line endings, and remove Markdown code fences copied from a web page.
  const text = written.replaceAll(/\r\n?/g, '\n').replaceAll(/^```.*$/gm, '');
  const lines = new LineCounter();
  const parsed = parseYamlWithinLimits(text, lines, { uniqueKeys: false });
  // Remove the quoted text from the error message, because it may be a secret.
  if ('why' in parsed) return { line: parsed.line, why: parsed.why.replace(/: ".*/s, '') };
  const source: Source = { text, lines, targets: parsed.targets, entries: new Map() };
  return parsed.documents.map(
    ({ contents }) => new YamlTree(contents, lines.linePos(contents?.range[0] ?? 0).line, source),
  );
}

/** Whether the text is a true value in YAML 1.1, whose booleans Kubernetes and Compose accept. */
export function isYamlTrue(text: string | null | undefined): boolean {
  return /^(true|y|yes|on)$/i.test(text ?? '');
}
