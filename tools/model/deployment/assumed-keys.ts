// The assumptions about single keys, whose values a script or a template decides.
import { type Assumption, changed, inventedValue } from './assumptions.ts';
import type { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import type { PlacedLine } from './platforms/workload.ts';
import { choices } from './values.ts';

/** The keys whose assumed values `use` reads, in reverse order of first use. */
export function assumedKeysUsedBy(deployment: Deployment, use: (deployment: Deployment) => unknown): string[] {
  const keys = new Set<string>();
  use(changed(deployment, () => ({ onAssumed: (key) => keys.add(key) })));
  return [...keys].reverse();
}

/**
 * The assumption that `key` has its default wherever a script or template decides it; null if there is no such file.
 */
export function assumptionAbout(deployment: Deployment, key: string): Assumption | null {
  const isAssumed = (file: ConfFile) => file.origin(key) === 'assumed';
  const first = deployment.files.find(isAssumed);
  if (first === undefined) return null;
  const withValue = (valueOf: (index: number) => string) =>
    changed(deployment, (file, i) => {
      if (!isAssumed(file)) return null;
      const others = file.facts.pairs.filter((pair) => pair.key !== key);
      return { pairs: [...others, { ...file.place(key), key, value: valueOf(i) }] };
    });
  return {
    text: `${key} is not set to another value when the file is completed`,
    check: `read ${key} in the file that the running process uses`,
    alternatives: plausibleValues(first, key).map(withValue),
  };
}

/** A broker's own addresses. Any address is valid for them, and each host has a different one. */
export const ownAddressKeys: ReadonlySet<string> = new Set(['brokerIP1', 'brokerIP2']);

/** The deployment with invented values wherever `key` is unresolved: one value for all files, and one for each. */
export function withInventedValues(deployment: Deployment, key: string): Deployment[] {
  const values: ((index: number) => string)[] = ownAddressKeys.has(key)
    ? [(i) => `198.18.${i >> 8}.${i & 255}`]
    : [() => inventedValue, (i) => `${inventedValue}${i}`];
  return values.map((valueOf) =>
    changed(deployment, ({ facts }, i) => {
      const isOpen = (pair: PlacedLine) => pair.key === key && pair.isUnresolved === true;
      const invented = (pair: PlacedLine) => (isOpen(pair) ? { ...pair, value: valueOf(i) } : pair);
      return facts.pairs.some(isOpen) ? { pairs: facts.pairs.map(invented) } : null;
    }),
  );
}

/** Each function maps a file's index to a value, since a script may give all processes one value or each its own. */
function plausibleValues(file: ConfFile, key: string): ((index: number) => string)[] {
  const { kind, words = choices.get(key)?.words } = file.keys.get(key)!.spec;
  if (kind === 'boolean') return [() => 'true', () => 'false'];
  if (words !== undefined) return words.map((word) => () => word);
  if (kind === 'string') return [() => `/${key}`, (i) => `/${key}-${i}`];
  const value = file.number(key);
  // A size or a duration can be far above its default.
  const far = value > 0 && !/port$/i.test(key) ? [() => String(value * 1000)] : [];
  return [() => String(value + 1), (i) => String(value + 10 * (i + 1)), ...far];
}
