import { isDefault } from '../../../../../reference-impl/config/key-table.ts';
import { specOf } from '../../../../../reference-impl/config/keys-at.ts';
import {
  type HarmLevel,
  harmLevels,
  hasLastingHarm,
  type KnownIssue,
  knownIssues,
  rangeText,
  textWithBasis,
} from '../../../../model/known-issues/known-issue.ts';
import { evidenceOf, evidenceText, isConfirmed } from '../../../../model/known-issues/evidence.ts';
import { adviceOn } from '../../releases/advice.ts';
import { adviceWithCommand, cautionsAbout } from '../../releases/advice-text.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isPredictable, issueHitsOf, issueCount } from '../../releases/known-issues.ts';
import { diagnosticAt, type RuleCase, type Harm, type Severity, type Diagnostic } from '../../rule.ts';

const harms: Readonly<Record<HarmLevel, Harm>> = {
  lost: 'data',
  exposed: 'open',
  damaged: 'data',
  stopped: 'start',
  doubled: 'service',
  late: 'service',
  untidy: 'advice',
};

/** By role, the key whose line is reported if the issue involves no setting. */
const usualKeys = {
  broker: 'enableControllerMode',
  controller: 'controllerDLegerPeers',
  namesrv: '',
  proxy: '',
} as const;

/**
 * Settings that make a cluster safer. An issue that needs one is a gap in that protection, and removing the line is
 * worse.
 */
const safeguards = new Set(['allAckInSyncStateSet', 'flushDiskType']);

/**
 * The issues that the doctor lists. `releases --all` adds the suspected ones, and lesser ones that no choice of the
 * operator causes.
 */
const told = knownIssues()
  .filter(isPredictable)
  .filter(
    (issue) =>
      standsAlone(issue) ||
      (isConfirmed(issue) && (hasLastingHarm(issue) || (issue.fixed !== null && !affectsDefaults(issue)))),
  );

const cases = Object.fromEntries(
  told.map((issue): [string, RuleCase] => {
    const { role, title, affected, fixed, avoid, harm, always, references, requirement, proof } = issue;
    const common = {
      severity: severityOf(issue),
      // Rare issues rank below errors in the files, which apply all the time.
      harm: always ? harms[harm] : 'release',
      losesData: harm === 'lost',
      finds: `a ${role} of ${rangeText(affected)}: ${title}`,
      consequence: `${capital(harmLevels[harm])}. Releases: ${rangeText(affected)}${fixed === null ? '' : `; fixed in ${fixed}`}. ${capital(evidenceText(evidenceOf(issue)))}.`,
      remedy: remedyOf(issue),
      procedures: avoid?.procedures,
      proof: proof ?? 'the test needs an affected release',
    } as const;
    return [
      caseOf(issue),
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
    leadsTo: told.filter((issue) => !standsAlone(issue)).map((issue) => `D19/${caseOf(issue)}`),
  },
  ...cases,
};

/** One diagnostic per known issue, and a summary. Only files whose release was given are considered. */
export function knownIssueDiagnostics(deployment: Deployment): Diagnostic[] {
  // The text shows only the first notes, which should be those of this layout.
  const hits = issueHitsOf(deployment).sort(
    (a, b) => Number(affectsDefaults(a.issue)) - Number(affectsDefaults(b.issue)),
  );
  const isTriggered = (issue: KnownIssue) =>
    issue.trigger !== undefined && hits.some((hit) => hit.issue === issue && !hit.isConditional);
  const named = hits.flatMap(({ issue, files }) => {
    const affectedFiles = files.filter((file) => file.facts.versionGiven && !isLeftToAdvice(issue, file));
    return affectedFiles.length === 0 || !told.includes(issue) ? [] : [{ issue, files: affectedFiles }];
  });
  // The rare accidents of every broker say nothing about these files, so they only complete a summary of other issues.
  const isCommonplace = (issue: KnownIssue) => affectsDefaults(issue) && severityOf(issue) === 'note';
  const hasSummary = named.some(({ issue }) => !standsAlone(issue) && !isCommonplace(issue));
  // For a running cluster, report only the issues that need no coincidence or that depend on a setting.
  const reported = named.filter(
    ({ issue }) => standsAlone(issue) || (deployment.running === null ? hasSummary : isTriggered(issue)),
  );
  if (reported.length === 0) return [];
  const advice = adviceOn(deployment);
  const ofNewest = new Set(advice?.releases[0]?.hits.map(({ issue }) => issue));
  const diagnostics = reported.map(({ issue, files }) => {
    const { remedy, procedures } = cases[caseOf(issue)]!;
    const cautions = issue.fixed === null || advice === null ? [] : cautionsAbout(issue.fixed, advice);
    const isUnavoidable = !standsAlone(issue) && !isTriggered(issue) && ofNewest.has(issue);
    return Object.assign(observationOf(issue, files), {
      remedy: [remedy, ...cautions].join(' '),
      procedures,
      isUnavoidable,
    });
  });
  const folded = reported.filter(({ issue }) => !standsAlone(issue)).flatMap(({ files }) => files);
  const described = reported.map(({ issue }) => issue).filter((issue) => standsAlone(issue) || isTriggered(issue));
  return folded.length === 0 ? diagnostics : [summary(deployment, folded, described), ...diagnostics];
}

/**
 * Whether only the release advice names an issue's workaround. A setting that every default broker lacks is a finding
 * only in controller mode, before an upgrade, or if the file configures the feature.
 */
function isLeftToAdvice(issue: KnownIssue, file: ConfFile): boolean {
  if (issue.always || issue.avoid?.settings === undefined || !affectsDefaults(issue)) return false;
  const isConfigured = Object.keys(issue.hits.settings).some((key) => file.given(key) !== undefined);
  return !isConfigured && !inControllerMode(file) && file.facts.from === undefined;
}

/** Locates a standalone issue at its setting's line. All others share one location per file. */
function observationOf(issue: KnownIssue, files: readonly ConfFile[]): Diagnostic {
  const [file] = files as [ConfFile];
  const key = standsAlone(issue) ? (enablingKey(issue) ?? Object.keys(issue.hits.settings)[0]) : undefined;
  return diagnosticAt(
    caseOf(issue),
    file,
    key ?? usualKeys[issue.role],
    `${file.version}: ${issue.title.replace(/\.$/, '')}`,
  );
}

function summary(deployment: Deployment, files: readonly ConfFile[], described: readonly KnownIssue[]): Diagnostic {
  const { text, worst } = issueCount(deployment)!;
  const remedy = adviceWithCommand(deployment, described) ?? issueCases.release!.remedy;
  return { ...diagnosticAt('release', files[0]!, usualKeys.broker, text), consequence: `At worst, ${worst}.`, remedy };
}

/** Whether an issue is reported as its own finding: it always occurs, or a setting prevents or enables it. */
function standsAlone(issue: KnownIssue): boolean {
  return issue.always === true || issue.avoid?.settings !== undefined || enablingKey(issue) !== undefined;
}

/** The key by which an operator enables an issue that harms data or stops a server. */
function enablingKey(issue: KnownIssue): string | undefined {
  const isGrave = harms[issue.harm] === 'data' || harms[issue.harm] === 'start';
  return isGrave ? changedKeys(issue).find((key) => !safeguards.has(key)) : undefined;
}

/** The keys that must differ from their defaults for the issue to occur. */
function changedKeys({ role, hits }: KnownIssue): string[] {
  return Object.entries(hits.settings).flatMap(([key, value]) => {
    const spec = specOf(role, key);
    return value === 'unset' || (spec !== undefined && isDefault(spec, String(value))) ? [] : [key];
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
    (avoid && textWithBasis(avoid)) ??
    `There is no workaround, ${fixed === null ? 'and no release has a fix' : `but ${fixed} has the fix`}.`;
  const key = always || avoid?.settings !== undefined ? undefined : enablingKey(issue);
  return key === undefined ? workaround : `Check whether this applies to your use of ${key}. ${workaround}`;
}

export function caseOf({ id, requirement }: KnownIssue): string {
  return requirement?.replace('CTL-', '').toLowerCase() ?? id;
}

/**
 * An issue is a warning if a setting or one failure causes it, or if it does lasting harm and a release fixes it. A
 * rare accident that any broker can have is only a note; a security hole needs no accident.
 */
function severityOf(issue: KnownIssue): Severity {
  const { always, trigger, harm, fixed } = issue;
  if (always) return 'error';
  const isAvoidable = hasLastingHarm(issue) && fixed !== null && (harm === 'exposed' || !affectsDefaults(issue));
  return standsAlone(issue) || trigger !== undefined || isAvoidable ? 'warning' : 'note';
}

function capital(text: string): string {
  return text[0]!.toUpperCase() + text.slice(1);
}
