import type { KeySpec } from '../../../reference-impl/config/key-table.ts';

export class VerbatimSource {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type PrintableKeySpec = Omit<KeySpec<unknown>, 'default'> & { readonly default: unknown };

const builders = { int: 'int', long: 'long', double: 'double', boolean: 'bool', string: 'text', enum: 'oneOf' };

/** Returns the source code for one key of a table, such as `int('5.0.0-', 16, 'threads')`. */
function printKey(spec: PrintableKeySpec): string {
  const { kind, knownBy, words, unit, effect, unread } = spec;
  const about = kind === 'int' || kind === 'long' || kind === 'double' ? [unit, effect] : [effect];
  const given = about.slice(0, about.findLastIndex((part) => part !== undefined) + 1);
  const values = [JSON.stringify(knownBy), ...(words === undefined ? [] : [JSON.stringify(words)])];
  const printed = [...values, printDefault(spec.default), ...given.map((part) => JSON.stringify(part) ?? 'undefined')];
  const built = `${builders[kind]}(${printed.join(', ')})`;
  return unread === undefined ? built : `unread(${JSON.stringify(unread)}, ${built})`;
}

function printDefault(value: unknown): string {
  if (value instanceof VerbatimSource) return value.text;
  if (typeof value === 'function') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const steps = Object.entries(value).map(([from, step]) => `${JSON.stringify(from)}: ${printDefault(step)}`);
  return `{ ${steps.join(', ')} }`;
}

/** Replaces the entries of the key table in `source`, and updates its import of builders. The result is unformatted. */
export function replaceKeyTable(source: string, table: Readonly<Record<string, PrintableKeySpec>>): string {
  const entries = Object.entries(table).map(([name, spec]) => `${name}: ${printKey(spec)},\n`);
  const used = [...Object.values(builders), 'unread'].filter((name) =>
    entries.some((entry) => new RegExp(String.raw`(: |, )${name}\(`).test(entry)),
  );
  const imported = ['type KeyTable', ...used].join(', ');
  return source
    .replace(/import \{[^}]*\} from '\.\.\/key-table\.ts'/, () => `import { ${imported} } from '../key-table.ts'`)
    .replace(
      /(= \{\n)[^]*(\} satisfies KeyTable)/,
      (_, open: string, close: string) => open + entries.join('') + close,
    );
}
