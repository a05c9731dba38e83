import { ownAddressKeys, withInventedValues } from '../../model/deployment/assumed-keys.ts';
import { inventedValue } from '../../model/deployment/assumptions.ts';
import { type ConfFile, keysOfRole } from '../../model/deployment/conf-file.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import type { UncheckedInput } from '../../model/deployment/platforms/workload.ts';
import type { DeploymentReading } from '../../model/deployment/read/read-deployment.ts';
import { abridgedList } from './output/not-checked.ts';
import type { Diagnostic, Rule } from './rule.ts';
import { literalPartsOf } from '../../model/deployment/text/known-parts.ts';

/**
 * Returns a filter that keeps only the diagnostics that hold whatever the unresolved values are. A diagnostic that
 * quotes an unresolved value, or is located at its line, is kept only if its rule reports the same diagnostic with
 * substitute values, or if the known part of the value is wrong.
 */
export function createUnresolvedValueFilter(deployment: Deployment): (rule: Rule, diagnostic: Diagnostic) => boolean {
  const { files } = deployment;
  const open = files.flatMap(unresolvedValuesOf);
  // Collect the first line of each incomplete configuration, because a finding about a missing key is located there.
  const beginnings = new Set(
    files
      .filter(({ facts }) => facts.isPartial === true && facts.addsNoKey !== true)
      .map(({ path, facts }) => `${path}:${facts.begins ?? 1}`),
  );
  if (open.length + beginnings.size === 0) return () => true;
  const byPlace = Map.groupBy(open, ({ place }) => place);
  const quotable = new Map(
    open
      .filter(({ text }) => text.length > 2)
      .map((unresolved) => [`${unresolved.key}=${unresolved.text}`, unresolved]),
  );
  const trialsOf = trialRunner(deployment);
  return (rule, { case: caseName, file, line, text, wrongPart }) => {
    const place = `${file.path}:${line}`;
    const here = byPlace.get(place) ?? [];
    if (here.some(({ isKnownKey }) => !isKnownKey)) return true;
    const known = here.flatMap((unresolved) =>
      unresolved.key === wrongPart?.key ? literalPartsOf(unresolved.text) : [],
    );
    if (known.some((part) => part.includes(wrongPart!.text))) return true;
    // Drop a finding on a line with an unresolved value (except the server's own address) without trying substitutes:
    // an invented list or number can be just as invalid as the unresolved text, so it confirms nothing.
    if (beginnings.has(place) || here.some(({ key }) => !ownAddressKeys.has(key))) return false;
    const quoted = [...quotable.values()].filter((unresolved) => text.includes(unresolved.text));
    const isSame = (other: Diagnostic, value: UnresolvedValue) =>
      other.case === caseName &&
      `${other.file.path}:${other.line}` === place &&
      (value.isLabel ? other.text.replaceAll(invented, () => value.text) : other.text) === text;
    return [...here, ...quoted].every((value) =>
      trialsOf(rule, value.key).every((found) => found.some((other) => isSame(other, value))),
    );
  };
}

interface UnresolvedValue {
  readonly place: string;
  readonly key: string;
  readonly text: string;
  readonly isKnownKey: boolean;
  /**
   * True if the value is the brokerName in a file that a program edits. Findings quote this value only to say which
   * group they concern.
   */
  readonly isLabel: boolean;
}

const invented = new RegExp(String.raw`${inventedValue}\d*`, 'g');

function unresolvedValuesOf({ facts, role }: ConfFile): UnresolvedValue[] {
  return facts.pairs
    .filter(({ isUnresolved }) => isUnresolved === true)
    .map(({ path = facts.path, line, key, value }) => ({
      place: `${path}:${line}`,
      key,
      text: value.trim(),
      isKnownKey: Object.hasOwn(keysOfRole[role], key),
      isLabel: key === 'brokerName' && facts.addsNoKey === true,
    }));
}

/** Returns a function that runs a rule once for each invented value of a key. The function caches its results. */
function trialRunner(deployment: Deployment): (rule: Rule, key: string) => (readonly Diagnostic[])[] {
  const trials = new Map<string, { deployments: Deployment[]; results: Map<Rule, (readonly Diagnostic[])[]> }>();
  return (rule, key) => {
    if (!trials.has(key)) trials.set(key, { deployments: withInventedValues(deployment, key), results: new Map() });
    const { deployments, results } = trials.get(key)!;
    if (!results.has(rule))
      results.set(
        rule,
        deployments.map((other) => rule.check(other)),
      );
    return results.get(rule)!;
  };
}

/**
 * Adds the values that could not be resolved to the list of unchecked items (`leftOut`), with one entry for each file.
 */
export function addUnresolvedToUnchecked(read: DeploymentReading): DeploymentReading {
  const entries = read.deployment.files.flatMap((file) => {
    const { pairs, isPartial, rewrittenAt, begins = 1 } = file.facts;
    const values = pairs
      .filter(({ key, isUnresolved }) => isUnresolved === true && file.origin(key) === 'assumed')
      .map(({ path = file.path, line, key }) => ({ path, line, what: key }));
    return isPartial
      ? [
          ...values,
          {
            path: file.path,
            line: begins,
            what:
              rewrittenAt === undefined
                ? 'settings that a script adds'
                : `what ${rewrittenAt.path}:${rewrittenAt.line} changes`,
          },
        ]
      : values;
  });
  const unresolved = [...Map.groupBy(entries, ({ path }) => path)].map(([path, fileEntries]): UncheckedInput => {
    const names = abridgedList([...new Set(fileEntries.map(({ what }) => what))], 6);
    return { path, line: fileEntries[0]!.line, why: `cannot be determined from these files: ${names}` };
  });
  return { ...read, leftOut: [...read.leftOut, ...unresolved] };
}
