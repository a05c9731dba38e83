import { assumedKeysUsedBy, assumptionAbout } from '../../model/deployment/assumed-keys.ts';
import { type Assumption, assumptionsOf } from '../../model/deployment/assumptions.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import { type RuleCase, type Rule, severities, type Diagnostic } from './rule.ts';

/**
 * Returns a function that finds the assumption on which a diagnostic depends. A diagnostic depends on an assumption if,
 * with another plausible value, its rule reports nothing equally severe at the same location. Each rule runs at most
 * once on each alternative deployment.
 */
export function assumptionFinder(
  deployment: Deployment,
): (rule: Rule, diagnostic: Diagnostic) => Assumption | undefined {
  const general = assumptionsOf(deployment);
  const byKey = new Map<string, Assumption | null>();
  const ofKey = (key: string) => {
    if (!byKey.has(key)) byKey.set(key, assumptionAbout(deployment, key));
    return byKey.get(key) ?? [];
  };
  const isIncomplete = deployment.files.some(
    ({ facts }) => facts.isPartial || facts.isCompletable || facts.pairs.some(({ isUnresolved }) => isUnresolved),
  );
  const byRule = new Map<Rule, { key: string; isSwitch: boolean }[]>();
  const ofKeys = (rule: Rule, { lacks, wrongPart }: Diagnostic) => {
    if (!byRule.has(rule)) {
      const keys = assumedKeysUsedBy(deployment, (observed) => rule.check(observed));
      byRule.set(
        rule,
        keys.map((key) => ({ key, isSwitch: isUntouchedSwitch(deployment, key) })),
      );
    }
    return byRule
      .get(rule)!
      .flatMap(({ key, isSwitch }) => ((isSwitch && lacks?.[0] !== key) || wrongPart?.key === key ? [] : ofKey(key)));
  };
  const trials = new Map<Deployment, Map<Rule, ReadonlyMap<string, number>>>();
  const trial = (alternative: Deployment, rule: Rule) => {
    const results = trials.get(alternative) ?? new Map<Rule, ReadonlyMap<string, number>>();
    if (!results.has(rule)) trials.set(alternative, results.set(rule, worstByPlace(rule, alternative)));
    return results.get(rule)!;
  };
  return (rule, diagnostic) => {
    // A diagnostic about the release that the user named does not depend on the files, and so needs no assumption.
    if (rule.cases[diagnostic.case]?.harm === 'release') return undefined;
    const remains = (names: readonly string[]) => (alternative: Deployment) =>
      names.some((name) => (trial(alternative, rule).get(name) ?? Infinity) <= rank(rule, diagnostic));
    const dependsOn = (names: readonly string[]) => (assumption: Assumption) =>
      !assumption.alternatives.every(remains(names));
    // Try the general assumptions first, and then those about single keys. A made-up value for a key may cause a
    // different problem on the same line, so for keys only the same case confirms the diagnostic.
    return (
      general.find(dependsOn(placesOf(diagnostic))) ??
      (isIncomplete ? ofKeys(rule, diagnostic) : []).find(dependsOn(casesOf(diagnostic)))
    );
  };
}

/**
 * Whether `key` is a boolean setting that no script is known to set. Nearly every finding would disappear in some other
 * mode, so an assumption about such a setting applies only to a finding that the setting itself is missing.
 */
function isUntouchedSwitch({ files }: Deployment, key: string): boolean {
  const filesWithKey = files.filter((file) => file.keys.has(key));
  return filesWithKey.every((file) => file.keys.get(key)!.spec.kind === 'boolean' && !file.isUnresolved(key));
}

/**
 * Rewords a diagnostic that depends on `assumption`: an error becomes a warning, and the remedy becomes conditional.
 */
export function qualifiedByAssumption(
  about: RuleCase,
  text: string,
  assumption: Assumption,
): { about: RuleCase; text: string } {
  const severity = about.severity === 'error' ? 'warning' : about.severity;
  const remedy = `First ${assumption.check}. If the assumption holds, do the following. ${about.remedy}`;
  return { about: { ...about, severity, remedy }, text: `${text} (assuming that ${assumption.text})` };
}

function worstByPlace(rule: Rule, deployment: Deployment): ReadonlyMap<string, number> {
  const worst = new Map<string, number>();
  for (const diagnostic of rule.check(deployment))
    for (const place of [...placesOf(diagnostic), ...casesOf(diagnostic)])
      worst.set(place, Math.min(worst.get(place) ?? Infinity, rank(rule, diagnostic)));
  return worst;
}

function rank({ cases }: Rule, diagnostic: Diagnostic): number {
  return severities.indexOf(cases[diagnostic.case]!.severity);
}

function casesOf(diagnostic: Diagnostic): string[] {
  return placesOf(diagnostic).map((place) => `${diagnostic.case} ${place}`);
}

function placesOf({ file, line, places = [] }: Diagnostic): string[] {
  return [{ path: file.path, line }, ...places].map((place) => `${place.path}:${place.line}`);
}
