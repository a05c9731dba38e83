import { assert } from '../../../reference-impl/base/assert.ts';
import { assumptionFinder, qualifiedByAssumption } from './certainty.ts';
import type { Assumption } from '../../model/deployment/assumptions.ts';
import { withMistakesCorrected } from './corrected.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import { locationText } from './place-text.ts';
import { createUnresolvedValueFilter } from './unresolved-values.ts';
import {
  type RuleCase,
  harmKinds,
  type KnownRule,
  severities,
  type SuggestedSetting,
  type Severity,
  type Diagnostic,
} from './rule.ts';
import { rules } from './rules/index.ts';
import { displayDecoderFor } from '../../model/deployment/shown.ts';
import { maskSecretsInMessage } from '../../base/secrets.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import type { FileLocation } from '../../model/deployment/platforms/workload.ts';
import { type ProcedureInstructions, unknownRepairScope } from '../../model/procedures/instructions.ts';
import { withProcedures } from '../../model/procedures/references.ts';
import { repairScopeForPath } from './procedure-scope.ts';

export interface Finding {
  readonly rule: KnownRule;
  readonly caseName: string;
  readonly severity: Severity;
  /** The path as the user gave it. */
  readonly file: string;
  readonly line: number;
  /** Other locations with the same problem. */
  readonly places: readonly FileLocation[];
  readonly text: string;
  readonly about: RuleCase;
  /** The procedures that the remedy refers to, tailored to the server's mode and release. */
  readonly procedures: readonly ProcedureInstructions[];
  /** The assumption that the finding depends on, as a clause; null if it is certain. */
  readonly assumption: string | null;
  /** True if the finding depends on a release that neither the user nor the files named. */
  readonly assumesRelease?: boolean;
  /** The setting that the file is missing; null for other kinds of findings. */
  readonly lacks: SuggestedSetting | null;
  /** The finding that causes this one; null for a root cause. */
  readonly follows: Finding | null;
}

export function findingLocations({ file, line, places }: Finding): FileLocation[] {
  return [{ path: file, line }, ...places];
}

/** The finding's remedy. For a consequence it points to the cause, since fixing the symptom would make things worse. */
export function remedyOf(finding: Finding): string {
  if (hasOwnRemedy(finding)) return finding.about.remedy;
  const { file, line } = finding.follows!;
  return `Correct ${locationText({ path: file, line })}, which causes this.`;
}

/**
 * Whether a finding's own remedy is shown: it is a root cause, or it follows a summary. A summary lists the findings
 * that follow it, but does not cause them.
 */
export const hasOwnRemedy = ({ follows }: Finding) => follows === null || follows.about.summarizes === true;

/** Runs every rule on each cluster. Returns root causes, most severe first, each followed by its consequences. */
export function diagnose(...clusters: readonly Deployment[]): Finding[] {
  const found = clusters.flatMap((cluster) => withCauses(runRules(cluster, assumptionFinder(cluster)), cluster));
  const byCause = Map.groupBy(found, ({ follows }) => follows);
  const causes = merged(byCause.get(null) ?? []).map(({ finding, sources }) => {
    const consequences = merged(sources.flatMap((source) => byCause.get(source) ?? []));
    const following = consequences.map((consequence) => Object.assign(consequence.finding, { follows: finding }));
    // A cause ranks as high as its most severe consequence.
    return { findings: [finding, ...following], weight: Math.min(...[finding, ...following].map(weight)) };
  });
  return causes.sort((a, b) => a.weight - b.weight).flatMap(({ findings }) => findings);
}

/** Keys that identify a finding by rule, case and file, independently of its wording. */
export function findingKeysOf(finding: Finding): string[] {
  return findingLocations(finding).map(({ path }) => `${finding.rule.id}/${finding.caseName} ${path}`);
}

function runRules(deployment: Deployment, assumptionOf?: ReturnType<typeof assumptionFinder>): Finding[] {
  const order = new Map(deployment.files.map(({ path }, i) => [path, i]));
  const isIndependentOfUnresolved = createUnresolvedValueFilter(deployment);
  const legible = displayDecoderFor(deployment.files);
  const toDisplayText = (text: string) => toPrintableLine(maskSecretsInMessage(legible(text)));
  const findings = rules.flatMap((rule) =>
    rule
      .check(deployment)
      .filter((diagnostic) => isIndependentOfUnresolved(rule, diagnostic))
      .map((diagnostic) => findingOf(rule, diagnostic, assumptionOf?.(rule, diagnostic), toDisplayText, deployment))
      .filter((finding) => finding.about.harm !== 'now' || wasSeenInPreviousPoll(finding, deployment)),
  );
  const hidden = new Set(findings.flatMap(({ about, file }) => (about.hidesFile ? [file] : [])));
  const reported = findings.filter(({ about, file }) => about.hidesFile || !hidden.has(file));
  const placeOf = (file: string) => order.get(file) ?? order.size;
  return reported.sort((a, b) => placeOf(a.file) - placeOf(b.file) || a.line - b.line);
}

/** Whether a runtime finding was also present in the previous poll; always true in the first poll. */
function wasSeenInPreviousPoll(finding: Finding, { running }: Deployment): boolean {
  const { lasting } = running ?? {};
  return lasting === undefined || findingKeysOf(finding).some((kind) => lasting.has(kind));
}

function findingOf(
  rule: KnownRule,
  diagnostic: Diagnostic,
  assumption: Assumption | undefined,
  toDisplayText: (text: string) => string,
  deployment: Deployment,
): Finding {
  const { case: caseName, file, line, places = [], lacks = null } = diagnostic;
  const known = rule.cases[caseName];
  assert(known !== undefined, `${rule.id} has no case ${caseName}`);
  const { consequence = known.consequence } = diagnostic;
  const advice = diagnostic.remedy === undefined ? known : diagnostic;
  const scope = advice.procedures === undefined ? unknownRepairScope : repairScopeForPath(file.path, deployment);
  const { remedy, procedures } = withProcedures(advice.remedy!, advice.procedures, scope);
  const severity = diagnostic.isUnavoidable ? 'note' : known.severity;
  const certain = { about: { ...known, severity, remedy, consequence }, text: diagnostic.text };
  const { about: raw, text } =
    assumption === undefined ? certain : qualifiedByAssumption(certain.about, certain.text, assumption);
  const about = { ...raw, remedy: toDisplayText(raw.remedy), consequence: toDisplayText(raw.consequence) };
  const finding = { severity: about.severity, file: file.path, line, places, text: toDisplayText(text) };
  return {
    rule,
    caseName,
    ...finding,
    about,
    procedures,
    assumption: assumption === undefined ? null : toDisplayText(assumption.text),
    assumesRelease: assumption?.isOfRelease,
    lacks,
    follows: null,
  };
}

/** Sets `follows` on every finding that another one causes. A chain of causes resolves to its root. */
function withCauses(findings: readonly Finding[], cluster: Deployment): Finding[] {
  const declared = declaredCauses(findings);
  const byCorrection = causesByCorrection(
    findings,
    findings.filter((finding) => declared(finding) === undefined),
    cluster,
  );
  const causeOf = (finding: Finding) => declared(finding) ?? byCorrection.get(finding);
  return findings.map((finding) => {
    let first = finding;
    const seen = new Set<Finding>();
    for (let next = causeOf(first); next !== undefined && !seen.has(next); next = causeOf(first)) {
      seen.add(next);
      first = next;
    }
    return first === finding ? finding : { ...finding, follows: first };
  });
}

/** Maps each finding that disappears when the lines of another finding are corrected to that other finding. */
function causesByCorrection(
  findings: readonly Finding[],
  candidates: readonly Finding[],
  cluster: Deployment,
): Map<Finding, Finding> {
  const idOf = ({ rule, caseName, file, line }: Finding) => `${rule.id}/${caseName} ${file}:${line}`;
  const removedByCorrecting = (mistakes: readonly Finding[]) => {
    const better = withMistakesCorrected(
      cluster,
      mistakes.map((finding) => ({ ...finding, places: findingLocations(finding) })),
    );
    if (better === null) return [];
    const left = new Set(runRules(better).map(idOf));
    const isRelease = ({ about }: Finding) => about.harm === 'release';
    return findings.filter((finding) => !mistakes.includes(finding) && !left.has(idOf(finding)) && !isRelease(finding));
  };
  const malformed = candidates.filter(({ about, lacks }) => about.invalidates === 'lines' && lacks === null);
  const missing = candidates.filter(({ lacks }) => lacks !== null);
  const causeOf = new Map<Finding, Finding>();
  // A trial corrects some mistakes and runs all rules again, which is expensive. So try the malformed lines separately
  // only if correcting all of them together removes a finding.
  const malformedTrials = removedByCorrecting(malformed).length > 0 ? groupedByMistake(malformed) : [];
  // Try malformed lines before missing settings. A finding keeps the first cause that is found for it, and a malformed
  // line is better evidence than a missing one.
  for (const causes of [...malformedTrials, ...groupedByMistake(missing)]) {
    // Skip findings that already have a cause, since they are not root causes.
    if (causes.some((finding) => causeOf.has(finding))) continue;
    for (const finding of removedByCorrecting(causes))
      if (!causeOf.has(finding)) causeOf.set(finding, nearest(finding, causes, cluster));
  }
  return causeOf;
}

/**
 * The maximum number of distinct mistakes that are corrected in separate trials. Each trial runs all rules on the whole
 * cluster.
 */
const trialsMax = 8;

/**
 * The findings to correct together in each trial. Replicas often share a mistake, whose consequences disappear only
 * when all of them are corrected. Above `trialsMax` distinct mistakes, all findings of one case share a trial.
 */
function groupedByMistake(findings: readonly Finding[]): Finding[][] {
  const kindOf = ({ rule, caseName }: Finding) => `${rule.id}/${caseName}`;
  const same = Map.groupBy(findings, (finding) => `${kindOf(finding)} ${finding.text}`);
  return [...(same.size > trialsMax ? Map.groupBy(findings, kindOf) : same).values()];
}

/**
 * Chooses the cause that is nearest to a finding: one in the same file, or else in the same broker group, or else the
 * first.
 */
function nearest({ file }: Finding, causes: readonly Finding[], { groups }: Deployment): Finding {
  const fileCause = causes.find((cause) => cause.file === file);
  if (fileCause !== undefined || causes.length === 1) return fileCause ?? causes[0]!;
  const group = groups.find(({ replicas }) => replicas.some((replica) => replica.path === file));
  const paths = new Set(group?.replicas.map((replica) => replica.path));
  return causes.find((cause) => paths.has(cause.file)) ?? causes[0]!;
}

/**
 * Returns a function that looks up a finding's cause among those that the rules' cases declare with `leadsTo` and
 * `invalidates`.
 */
function declaredCauses(findings: readonly Finding[]): (finding: Finding) => Finding | undefined {
  const causes = new Map<string, Map<string, Finding>>();
  for (const finding of findings)
    for (const kind of finding.about.leadsTo ?? []) {
      const byFile = causes.get(kind) ?? new Map<string, Finding>();
      causes.set(kind, byFile.set(finding.file, byFile.get(finding.file) ?? finding));
    }
  const invalidating = findings.filter(({ about }) => about.invalidates !== undefined);
  const invalidated = new Map(
    invalidating.flatMap((finding) => {
      const places = findingLocations(finding).map(({ path, line }) =>
        finding.about.invalidates === 'file' ? path : `${path}:${line}`,
      );
      return places.map((place) => [place, finding] as const);
    }),
  );
  return ({ rule, caseName, file, line, about }) => {
    const isOfFile = about.invalidates === undefined && about.harm !== 'release';
    const text = isOfFile ? (invalidated.get(file) ?? invalidated.get(`${file}:${line}`)) : undefined;
    if (text !== undefined) return text;
    const leading = [causes.get(`${rule.id}/${caseName}`), causes.get(rule.id)];
    return leading.map((byFile) => byFile?.get(file) ?? byFile?.values().next().value).find((it) => it !== undefined);
  };
}

interface Merged {
  readonly finding: Finding;
  readonly sources: readonly Finding[];
}

/** Merges identical findings into one, at the first location, with the others in `places`. */
function merged(findings: readonly Finding[]): Merged[] {
  const same = Map.groupBy(findings, ({ rule, caseName, text, about }) =>
    JSON.stringify([rule.id, caseName, text, about.remedy, about.consequence]),
  );
  return [...same.values()].map((sources) => {
    const [first] = sources as [Finding, ...Finding[]];
    const known = new Set<string>();
    const places = sources.flatMap(findingLocations).filter((place) => {
      const isNew = !known.has(`${place.path}:${place.line}`);
      known.add(`${place.path}:${place.line}`);
      return isNew;
    });
    return { finding: { ...first, places: places.slice(1) }, sources };
  });
}

function weight({ severity, about }: Finding): number {
  if (about.harm === 'release') return severities.length * harmKinds.length;
  if (about.harm === 'now') return severities.indexOf(severity) - severities.length;
  return severities.indexOf(severity) * harmKinds.length + harmKinds.indexOf(about.harm ?? 'service');
}
