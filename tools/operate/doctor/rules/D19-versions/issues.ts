import { isDefault } from '../../../../../reference-impl/config/key-table.ts';
import { specOf } from '../../../../../reference-impl/config/keys-at.ts';
import {
  type Cost,
  costs,
  type KnownIssue,
  knownIssues,
  rangeText,
} from '../../../../model/known-issues/known-issue.ts';
import { evidenceOf, evidenceText } from '../../../../model/known-issues/evidence.ts';
import { releaseAdvice } from '../../releases/better-release.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { hitsOf, issueCount } from '../../releases/known-issues.ts';
import { at, type Case, type Harm, type Severity, type Diagnostic } from '../../rule.ts';

const harms: Readonly<Record<Cost, Harm>> = {
  lost: 'data',
  exposed: 'open',
  damaged: 'data',
  stopped: 'start',
  doubled: 'service',
  late: 'service',
  untidy: 'advice',
};

/** Where to point when no setting of the file has to do with it. */
const usualKeys = {
  broker: 'enableControllerMode',
  controller: 'controllerDLegerPeers',
  namesrv: '',
  proxy: '',
} as const;

/** The issues that the doctor lists. `releases` lists the others, which a healthy deployment has too. */
const told = knownIssues().filter(
  (issue) => standsAlone(issue) || (issue.requirement !== undefined && !affectsDefaults(issue) && !isLimitation(issue)),
);

const cases = Object.fromEntries(
  told.map((issue): [string, Case] => {
    const { role, title, affected, fixed, avoid, harm, always, references, requirement, proof } = issue;
    const common = {
      severity: severityOf(issue),
      // Most take a rare moment; what the files have wrong is there every day.
      harm: always ? harms[harm] : 'release',
      finds: `a ${role} of ${rangeText(affected)}: ${title}`,
      consequence: `${capital(costs[harm])}. Releases: ${rangeText(affected)}${fixed === null ? '' : `; fixed in ${fixed}`}. ${capital(evidenceText(evidenceOf(issue)))}.`,
      remedy: avoid?.text ?? 'There is no workaround; use another release.',
      procedures: avoid?.procedures,
      proof: proof ?? 'the test needs an affected release',
    } as const;
    return [
      caseOf(issue),
      requirement === undefined ? { ...common, link: references[0]! } : { ...common, requirement },
    ];
  }),
);

/** A case for each known issue, and one that sums them up. */
export const issueCases: Readonly<Record<string, Case>> = {
  release: {
    severity: 'note',
    harm: 'release',
    finds: 'known issues of a release that can affect the configuration',
    consequence: 'Some failovers and crashes cause more harm than they should.',
    remedy: 'Use the release with the fewest known issues.',
    reason: 'matrix/known-issues describes each issue and its location in the source code.',
    proof: 'each issue names its own scenario',
    leadsTo: told.filter((issue) => !standsAlone(issue)).map((issue) => `D19/${caseOf(issue)}`),
  },
  ...cases,
};

/** A diagnostic for each known issue, and one that sums them up. Only versions that the user named tell. */
export function issues(deployment: Deployment): Diagnostic[] {
  const named = hitsOf(deployment).flatMap(({ issue, files }) => {
    const own = files.filter(({ facts }) => facts.versionGiven);
    return own.length === 0 || !told.includes(issue) ? [] : [{ issue, files: own }];
  });
  const folded = named.filter(({ issue }) => !standsAlone(issue));
  // What runs is as good as its release: only what its owner can change is wrong with it.
  if (deployment.running !== null)
    return named.flatMap(({ issue, files }) => (standsAlone(issue) ? [observationOf(issue, files)] : []));
  const diagnostics = named.map(({ issue, files }) => observationOf(issue, files));
  return folded.length === 0
    ? diagnostics
    : [
        summary(
          deployment,
          folded.flatMap(({ files }) => files),
        ),
        ...diagnostics,
      ];
}

/** What can be changed is told at its line; the rest stands together. */
function observationOf(issue: KnownIssue, files: readonly ConfFile[]): Diagnostic {
  const [file] = files as [ConfFile];
  const key = standsAlone(issue) ? Object.keys(issue.hits.settings)[0] : undefined;
  return at(caseOf(issue), file, key ?? usualKeys[issue.role], `${file.version}: ${issue.title.replace(/\.$/, '')}`);
}

/** How many there are in all, and which release has less. */
function summary(deployment: Deployment, files: readonly ConfFile[]): Diagnostic {
  const { text, worst, version } = issueCount(deployment)!;
  const remedy = releaseAdvice(deployment, version);
  return { ...at('release', files[0]!, usualKeys.broker, text), consequence: `At worst, ${worst}.`, remedy };
}

/** What everybody has every day, and what a setting prevents, is told in full. */
function standsAlone({ always, avoid }: KnownIssue): boolean {
  return always === true || avoid?.settings !== undefined;
}

/** It affects even a single broker with default settings. */
function affectsDefaults({ role, hits }: KnownIssue): boolean {
  const isUnchanged = ([key, value]: [string, unknown]) => {
    const spec = specOf(role, key);
    return value === 'unset' || (spec !== undefined && isDefault(spec, String(value)));
  };
  const isUnconditional = hits.beside === undefined && hits.during === undefined;
  return hits.modes.includes('single') && isUnconditional && Object.entries(hits.settings).every(isUnchanged);
}

/** No release fixes it, and it harms no data. */
function isLimitation({ fixed, harm }: KnownIssue): boolean {
  return fixed === null && harms[harm] !== 'data';
}

function caseOf({ id, requirement }: KnownIssue): string {
  return requirement?.replace('CTL-', '').toLowerCase() ?? id;
}

/** What an operator can act on is a warning: a regression that a newer release lacks, or a setting. */
function severityOf({ always, requirement, fixed, avoid }: KnownIssue): Severity {
  if (always) return 'error';
  return avoid?.settings !== undefined || (requirement !== undefined && fixed !== null) ? 'warning' : 'note';
}

function capital(text: string): string {
  return text[0]!.toUpperCase() + text.slice(1);
}
