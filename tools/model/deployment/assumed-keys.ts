// Handles the assumptions about individual keys whose values are set by a script or a template.
import { type Assumption, withChangedFacts, inventedValue } from './assumptions.ts';
import type { ConfFile } from './conf-file.ts';
import type { Deployment } from './deployment.ts';
import type { LocatedSetting } from './platforms/workload.ts';
import { implementationChoicesByKey } from './values.ts';

/** Calls `use` on the deployment, and returns the keys whose assumed values it read, in reverse order of first use. */
export function assumedKeysUsedBy(deployment: Deployment, use: (deployment: Deployment) => unknown): string[] {
  const keys = new Set<string>();
  use(withChangedFacts(deployment, () => ({ onAssumed: (key) => keys.add(key) })));
  return [...keys].reverse();
}

/**
 * Returns the assumption that `key` has its default value in each file in which a script or template may set it.
 * Returns null if there is no such file.
 */
export function assumptionAbout(deployment: Deployment, key: string): Assumption | null {
  const isAssumed = (file: ConfFile) => file.origin(key) === 'assumed';
  const first = deployment.files.find(isAssumed);
  if (first === undefined) return null;
  const withValue = (valueOf: (index: number) => string) =>
    withChangedFacts(deployment, (file, i) => {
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

/** The keys that hold a broker's own addresses. Any address is valid for them, and each host has a different one. */
export const ownAddressKeys: ReadonlySet<string> = new Set(['brokerIP1', 'brokerIP2']);

/**
 * Returns variants of the deployment with invented values wherever `key` is unresolved: one variant with the same value
 * in all files, and one with a different value in each.
 */
export function withInventedValues(deployment: Deployment, key: string): Deployment[] {
  const values: ((index: number) => string)[] = ownAddressKeys.has(key)
    ? [(i) => `198.18.${i >> 8}.${i & 255}`]
    : [() => inventedValue, (i) => `${inventedValue}${i}`];
  return values.map((valueOf) =>
    withChangedFacts(deployment, ({ facts }, i) => {
      const isOpen = (pair: LocatedSetting) => pair.key === key && pair.isUnresolved === true;
      const invented = (pair: LocatedSetting) => (isOpen(pair) ? { ...pair, value: valueOf(i) } : pair);
      return facts.pairs.some(isOpen) ? { pairs: facts.pairs.map(invented) } : null;
    }),
  );
}

/**
 * Returns generators of plausible values for a key. Each maps a file's index to a value, because a script may give all
 * processes the same value or each a different one.
 */
function plausibleValues(file: ConfFile, key: string): ((index: number) => string)[] {
  const { kind, words = implementationChoicesByKey.get(key)?.words } = file.keys.get(key)!.spec;
  if (kind === 'boolean') return [() => 'true', () => 'false'];
  if (words !== undefined) return words.map((word) => () => word);
  if (kind === 'string') return [() => `/${key}`, (i) => `/${key}-${i}`];
  const value = file.number(key);
  // A size or a duration can be far above its default.
  const far = value > 0 && !/port$/i.test(key) ? [() => String(value * 1000)] : [];
  return [() => String(value + 1), (i) => String(value + 10 * (i + 1)), ...far];
}
