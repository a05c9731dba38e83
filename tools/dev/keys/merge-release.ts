import {
  unevaluatedKeyDefault,
  type KeySpec,
  type KeyTable,
  releaseHasKey,
  type MachineInfo,
  type DefaultValue,
} from '../../../reference-impl/config/key-table.ts';
import { configClasses } from '../../../reference-impl/config/keys-at.ts';
import { isVersionInRanges, type ReleaseRanges } from '../../../reference-impl/config/releases.ts';
import { type PrintableKeySpec, VerbatimSource } from './print-table.ts';
import { simulatedHome, simulatedCoreCounts, type ConfigKeyInfo } from './read-classes.ts';

const kinds = {
  int: 'int',
  long: 'long',
  double: 'double',
  float: 'double',
  boolean: 'boolean',
  String: 'string',
} as const;

/**
 * Merges the keys `found` in one release into a key table. Preserves the table's order, units, effects and formulas.
 * @param releases all releases that the tables cover, including `version`, oldest first
 */
export function mergeReleaseKeys(
  table: KeyTable,
  releases: readonly string[],
  version: string,
  found: ReadonlyMap<string, ConfigKeyInfo>,
): Readonly<Record<string, PrintableKeySpec>> {
  const added = [...found].flatMap(([key, { type }]) => (type === 'written' || Object.hasOwn(table, key) ? [] : [key]));
  const merged = [...Object.keys(table), ...added.sort()].flatMap((key): [string, PrintableKeySpec][] => {
    const spec: KeySpec<unknown> | undefined = table[key];
    const read = found.get(key)?.type === 'written' ? undefined : found.get(key);
    const knowing = releases.filter((release) =>
      release === version ? read !== undefined : spec !== undefined && releaseHasKey(spec, release),
    );
    const ignoring = knowing.filter((release) => {
      const isRead = release === version ? read!.isRead : null;
      return isRead === null ? spec?.unread !== undefined && isVersionInRanges(spec.unread, release) : !isRead;
    });
    if (knowing.length === 0) return [];
    const values = knowing.map(
      (release) =>
        [release, release === version ? valueOf(read!, spec, version) : unevaluatedKeyDefault(spec!, release)] as const,
    );
    const about = spec ?? { kind: kindOf(read!), words: read!.words.length === 0 ? undefined : read!.words };
    const unread = ignoring.length === 0 ? undefined : rangesOf(ignoring, releases);
    return [[key, { ...about, knownBy: rangesOf(knowing, releases), default: stepsOf(values), unread }]];
  });
  return Object.fromEntries(merged);
}

function kindOf({ type, words }: ConfigKeyInfo): KeySpec<unknown>['kind'] {
  return words.length > 0 ? 'enum' : kinds[type as keyof typeof kinds];
}

/** Formats `some` as ranges, such as `4.9.8,5.2.0-`. A range that includes the newest release is left open. */
function rangesOf(some: readonly string[], all: readonly string[]): ReleaseRanges {
  const ranges: string[] = [];
  for (let i = 0; i < all.length; i++) {
    if (!some.includes(all[i]!)) continue;
    const first = i;
    while (i + 1 < all.length && some.includes(all[i + 1]!)) i++;
    const end = i === all.length - 1 ? '-' : i === first ? '' : `-${all[i]}`;
    ranges.push(all[first]! + end);
  }
  return ranges.join(',');
}

function stepsOf(values: readonly (readonly [release: string, value: unknown])[]): unknown {
  const same = (a: unknown, b: unknown) => a === b || (typeof a === 'function' && String(a) === String(b));
  const steps = values.filter(([, value], i) => i === 0 || !same(value, values[i - 1]![1]));
  return steps.length === 1 ? steps[0]![1] : Object.fromEntries(steps);
}

/**
 * Returns a key's default in the new release: the default already in the table if it still matches, otherwise a literal
 * or a formula that yields the values read from the jars.
 */
function valueOf(read: ConfigKeyInfo, spec: KeySpec<unknown> | undefined, version: string): unknown {
  const before = spec === undefined ? undefined : unevaluatedKeyDefault(spec, version);
  if (before !== undefined && yieldsObservedDefaults(before, read)) return before;
  const [few, many] = simulatedCoreCounts.map((cores) => read.defaults.get(cores)!);
  if (few !== many)
    return (
      formulas.find((formula) => yieldsObservedDefaults(formula, read)) ??
      linearFormulaOfCores(Number(few), Number(many))
    );
  if (few!.startsWith(`${simulatedHome}/`))
    return new VerbatimSource(`({ home }) => \`\${home}${few!.slice(simulatedHome.length)}\``);
  const kind = spec?.kind ?? kindOf(read);
  if (kind === 'boolean') return few === 'true';
  return kind === 'string' || kind === 'enum' ? few : Number(few);
}

/** All existing formulas for integer defaults that depend on the machine, as candidates for reuse. */
const formulas = Object.values<KeyTable>(configClasses)
  .flatMap((table) => Object.values<KeySpec<unknown>>(table))
  .filter(({ kind }) => kind === 'int')
  .flatMap((spec) => (typeof spec.default === 'object' ? Object.values(spec.default as object) : [spec.default]))
  .filter((value) => typeof value === 'function');

function yieldsObservedDefaults(value: DefaultValue<unknown>, { defaults }: ConfigKeyInfo): boolean {
  return simulatedCoreCounts.every((cores) => {
    const unknown = '\0';
    // `ProxyConfig` is read before its home folder is initialized, so its default paths contain "null".
    const env = { RMQ_PROXY_HOME: 'null' };
    const machine: MachineInfo = { cores, home: simulatedHome, hostName: unknown, address: unknown, env };
    const defaultValue = typeof value === 'function' ? (value as (machine: MachineInfo) => unknown)(machine) : value;
    const read = defaults.get(cores)!;
    return (
      defaultValue === unknown ||
      String(defaultValue) === read ||
      (typeof defaultValue === 'number' && defaultValue === Number(read))
    );
  });
}

function linearFormulaOfCores(few: number, many: number): VerbatimSource {
  const slope = (many - few) / (simulatedCoreCounts[1] - simulatedCoreCounts[0]);
  return new VerbatimSource(`({ cores }) => ${few - slope * simulatedCoreCounts[0]} + ${slope} * cores`);
}
