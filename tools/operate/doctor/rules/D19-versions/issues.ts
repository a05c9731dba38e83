import { isDefaultInAnyRelease } from '../../../../../reference-impl/config/key-table.ts';
import { findKeySpec } from '../../../../../reference-impl/config/keys-at.ts';
import {
  type HarmLevel,
  harmLevels,
  hasLastingHarm,
  type KnownIssue,
  knownIssues,
  releaseRangeText,
  workaroundTextWithBasis,
} from '../../../../model/known-issues/known-issue.ts';
import { evidenceOf, evidenceText, isConfirmed } from '../../../../model/known-issues/evidence.ts';
import { adviceForNamedReleases } from '../../releases/advice.ts';
import { adviceWithCommand, addedHazardWarnings } from '../../releases/advice-text.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isPredictableFromFiles, applicableIssuesOf, knownIssueCountSummary } from '../../releases/known-issues.ts';
import { diagnosticAt, type RuleCase, type HarmKind, type Severity, type Diagnostic } from '../../rule.ts';

const harms: Readonly<Record<HarmLevel, HarmKind>> = {
  lost: 'data',
  exposed: 'open',
  damaged: 'data',
  stopped: 'start',
  doubled: 'service',
  late: 'service',
  untidy: 'advice',
};

/** For each role, the key at whose line an issue is reported if the issue involves no setting. */
const usualKeys = {
  broker: 'enableControllerMode',
  controller: 'controllerDLegerPeers',
  namesrv: '',
  proxy: '',
} as const;

/**
 * Settings that make a cluster safer. An issue that occurs only with one of them is a gap in that protection, so
 * removing the setting would make things worse.
 */
const safeguards = new Set(['allAckInSyncStateSet', 'flushDiskType']);

/**
 * The known issues that the doctor reports. `releases --all` also lists suspected issues, and minor issues that do not
 * depend on the operator's choices.
 */
const listedIssues = knownIssues()
  .filter(isPredictableFromFiles)
  .filter(
    (issue) =>
      isReportedSeparately(issue) ||
      (isConfirmed(issue) && (hasLastingHarm(issue) || (issue.fixed !== null && !affectsDefaults(issue)))),
  );

const cases = Object.fromEntries(
  listedIssues.map((issue): [string, RuleCase] => {
    const { role, title, affected, fixed, avoid, harm, always, references, requirement, proof } = issue;
    const common = {
      severity: severityOf(issue),
      // An issue that occurs only sometimes gets the harm `release`, so that it ranks below errors in the files, which
      // apply all the time.
      harm: always ? harms[harm] : 'release',
      losesData: harm === 'lost',
      finds: `a ${role} of ${releaseRangeText(affected)}: ${title}`,
      consequence: `${capitalizeFirstLetter(harmLevels[harm])}. Releases: ${releaseRangeText(affected)}${fixed === null ? '' : `; fixed in ${fixed}`}. ${capitalizeFirstLetter(evidenceText(evidenceOf(issue)))}.`,
      remedy: remedyOf(issue),
      procedures: avoid?.procedures,
      proof: proof ?? 'the test needs an affected release',
    } as const;
    return [
      caseNameOfIssue(issue),
      requirement === undefined ? { ...common, link: references[0]! } : { ...common, requirement },
    ];
  }),
);

export const issueCases: Readonly<Record<string, RuleCase>> = {
  release: {
    severity: 'note',
    harm: 'release',
    finds: 'known issues of a release that can affect the configuration',
    consequence: 'Some failovers and crashes cause more harm than they should.',
    remedy: 'Compare the hazards of the releases with the releases command.',
    reason: 'matrix/known-issues describes each issue and its location in the source code.',
    proof: 'each issue names its own scenario',
    summarizes: true,
    leadsTo: listedIssues
      .filter((issue) => !isReportedSeparately(issue))
      .map((issue) => `D19/${caseNameOfIssue(issue)}`),
  },
  ...cases,
};

/** One diagnostic per known issue, and a summary. Only files whose release was given are considered. */
export function knownIssueDiagnostics(deployment: Deployment): Diagnostic[] {
  // Put the issues that are specific to this configuration first, because the text output shows only the first notes.
  const hits = applicableIssuesOf(deployment).sort(
    (a, b) => Number(affectsDefaults(a.issue)) - Number(affectsDefaults(b.issue)),
  );
  const isTriggered = (issue: KnownIssue) =>
    issue.trigger !== undefined && hits.some((hit) => hit.issue === issue && !hit.isConditional);
  const named = hits.flatMap(({ issue, files }) => {
    const affectedFiles = files.filter((file) => file.facts.versionGiven && !isLeftToAdvice(issue, file));
    return affectedFiles.length === 0 || !listedIssues.includes(issue) ? [] : [{ issue, files: affectedFiles }];
  });
  // Rare issues that any broker can have say nothing about these files. They are reported only if other issues make a
  // summary necessary.
  const isCommonplace = (issue: KnownIssue) => affectsDefaults(issue) && severityOf(issue) === 'note';
  const hasSummary = named.some(({ issue }) => !isReportedSeparately(issue) && !isCommonplace(issue));
  // For a running cluster, report only the issues that need no rare timing, or that depend on a setting.
  const reported = named.filter(
    ({ issue }) => isReportedSeparately(issue) || (deployment.running === null ? hasSummary : isTriggered(issue)),
  );
  if (reported.length === 0) return [];
  const advice = adviceForNamedReleases(deployment);
  const ofNewest = new Set(advice?.releases[0]?.hits.map(({ issue }) => issue));
  const diagnostics = reported.map(({ issue, files }) => {
    const { remedy, procedures } = cases[caseNameOfIssue(issue)]!;
    const cautions = issue.fixed === null || advice === null ? [] : addedHazardWarnings(issue.fixed, advice);
    const isUnavoidable = !isReportedSeparately(issue) && !isTriggered(issue) && ofNewest.has(issue);
    return Object.assign(observationOf(issue, files), {
      remedy: [remedy, ...cautions].join(' '),
      procedures,
      isUnavoidable,
    });
  });
  const folded = reported.filter(({ issue }) => !isReportedSeparately(issue)).flatMap(({ files }) => files);
  const described = reported
    .map(({ issue }) => issue)
    .filter((issue) => isReportedSeparately(issue) || isTriggered(issue));
  return folded.length === 0 ? diagnostics : [summary(deployment, folded, described), ...diagnostics];
}

/**
 * Whether an issue's workaround is mentioned only in the release advice, and not as a finding. A workaround setting
 * that every default broker lacks becomes a finding only in controller mode, before an upgrade, or if the file
 * configures the affected feature.
 */
function isLeftToAdvice(issue: KnownIssue, file: ConfFile): boolean {
  if (issue.always || issue.avoid?.settings === undefined || !affectsDefaults(issue)) return false;
  const isConfigured = Object.keys(issue.hits.settings).some((key) => file.given(key) !== undefined);
  return !isConfigured && !inControllerMode(file) && file.facts.from === undefined;
}

/**
 * Creates the diagnostic for an issue. A separately reported issue is located at the line of its setting. All other
 * issues share one location per file.
 */
function observationOf(issue: KnownIssue, files: readonly ConfFile[]): Diagnostic {
  const [file] = files as [ConfFile];
  const key = isReportedSeparately(issue) ? (enablingKey(issue) ?? Object.keys(issue.hits.settings)[0]) : undefined;
  return diagnosticAt(
    caseNameOfIssue(issue),
    file,
    key ?? usualKeys[issue.role],
    `${file.version}: ${issue.title.replace(/\.$/, '')}`,
  );
}

function summary(deployment: Deployment, files: readonly ConfFile[], described: readonly KnownIssue[]): Diagnostic {
  const { text, worst } = knownIssueCountSummary(deployment)!;
  const remedy = adviceWithCommand(deployment, described) ?? issueCases.release!.remedy;
  return { ...diagnosticAt('release', files[0]!, usualKeys.broker, text), consequence: `At worst, ${worst}.`, remedy };
}

/** Whether an issue is reported as its own finding: it always occurs, or a setting prevents or enables it. */
function isReportedSeparately(issue: KnownIssue): boolean {
  return issue.always === true || issue.avoid?.settings !== undefined || enablingKey(issue) !== undefined;
}

/** Returns the key whose setting exposes a cluster to the issue, if the issue harms data or stops a server. */
function enablingKey(issue: KnownIssue): string | undefined {
  const isGrave = harms[issue.harm] === 'data' || harms[issue.harm] === 'start';
  return isGrave ? changedKeys(issue).find((key) => !safeguards.has(key)) : undefined;
}

/** The keys that must differ from their defaults for the issue to occur. */
function changedKeys({ role, hits }: KnownIssue): string[] {
  return Object.entries(hits.settings).flatMap(([key, value]) => {
    const spec = findKeySpec(role, key);
    return value === 'unset' || (spec !== undefined && isDefaultInAnyRelease(spec, String(value))) ? [] : [key];
  });
}

/** Whether the issue affects even a single broker with default settings. */
function affectsDefaults(issue: KnownIssue): boolean {
  const { beside, during, modes } = issue.hits;
  return modes.includes('single') && beside === undefined && during === undefined && changedKeys(issue).length === 0;
}

function remedyOf(issue: KnownIssue): string {
  const { always, avoid, fixed } = issue;
  const workaround =
    (avoid && workaroundTextWithBasis(avoid)) ??
    `There is no workaround, ${fixed === null ? 'and no release has a fix' : `but ${fixed} has the fix`}.`;
  const key = always || avoid?.settings !== undefined ? undefined : enablingKey(issue);
  return key === undefined ? workaround : `Check whether this applies to your use of ${key}. ${workaround}`;
}

export function caseNameOfIssue({ id, requirement }: KnownIssue): string {
  return requirement?.replace('CTL-', '').toLowerCase() ?? id;
}

/**
 * Returns the severity of an issue's finding. An issue that always occurs is an error. It is a warning if a setting or
 * a single failure causes it, or if it does lasting harm and a release fixes it. A rare issue that any broker can have
 * is only a note, unless it is a security hole.
 */
function severityOf(issue: KnownIssue): Severity {
  const { always, trigger, harm, fixed } = issue;
  if (always) return 'error';
  const isAvoidable = hasLastingHarm(issue) && fixed !== null && (harm === 'exposed' || !affectsDefaults(issue));
  return isReportedSeparately(issue) || trigger !== undefined || isAvoidable ? 'warning' : 'note';
}

function capitalizeFirstLetter(text: string): string {
  return text[0]!.toUpperCase() + text.slice(1);
}
