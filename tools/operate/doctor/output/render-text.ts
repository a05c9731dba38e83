import { dirname } from 'node:path';
import { styleText } from 'node:util';
import { listText } from '../../../base/text/list.ts';
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { commonFolder, releasesCommand, suggestedSaveFolder } from '../releases/compared-releases.ts';
import { describeCoverage } from './coverage.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { type Finding, findingLocations } from '../diagnose.ts';
import { knownIssueCountSummary } from '../releases/known-issues.ts';
import { abridgedList, ignoredLines, liveSuggestionIfNeeded, notCheckedLines } from './not-checked.ts';
import { settingsIgnoredByOwnServer } from '../releases/own-server.ts';
import { isServerAddress, locationText } from '../place-text.ts';
import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { justificationOf, justificationText, type ReferenceResolver } from '../references.ts';
import { type Severity, severities } from '../rule.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { proceduresText } from '../../../model/procedures/instructions.ts';
import type { AcceptedFinding } from '../accepted.ts';
import { type DoctorVerdict, doctorVerdict } from '../verdict.ts';
import { verdictSentences } from './verdict-text.ts';
import { inReportOrder } from './report-order.ts';
import { adviceForNamedReleases } from '../releases/advice.ts';
import { adviceText } from '../releases/advice-text.ts';
import { acceptedFindingText } from './acceptance.ts';
import { type NextStep, resultText } from '../../../base/text/result.ts';
import { clusterTestSuggestion } from '../../../base/text/cluster-offer.ts';

const colours = { error: 'red', warning: 'yellow', note: 'cyan' } as const;
/**
 * The maximum number of extra locations (`placesShown`) and of notes (`notesShown`) that are listed below a finding.
 * The rest are only counted.
 */
const placesShown = 5;
const notesShown = 8;
/** The number of root causes that are shown in full. After these, warnings and notes get only one paragraph each. */
const detailedMax = 3;

export interface TextStyle {
  readonly colour: boolean;
  readonly columns: number;
  /** If true, every finding is explained in full, with its source and the scenario that demonstrates it. */
  readonly isVerbose?: boolean;
}

/**
 * Renders findings for the terminal: root causes by severity, each with its consequences. Each kind is explained once.
 */
export function renderText(
  { clusters, leftOut, ignored = [], templates = [] }: Omit<DeploymentReading, 'deployment'>,
  findings: readonly Finding[],
  references: ReferenceResolver,
  style: TextStyle,
  accepted: readonly AcceptedFinding[] = [],
  verdict = doctorVerdict({ clusters, leftOut }, findings),
): string {
  const explained = new Set<string>();
  const byCause = Map.groupBy(inReportOrder(findings), ({ follows }) => follows);
  const roots = byCause.get(null) ?? [];
  const { isVerbose = false } = style;
  // Choose the findings to show in full. The summary of a release's issues is always among them, because it contains
  // the comparison of releases.
  const detailed = roots.filter(
    (root, i) => isVerbose || i < detailedMax || root.severity === 'error' || root.caseName === 'release',
  );
  const blocks = roots.map((finding) => {
    const consequences = byCause.get(finding) ?? [];
    return detailed.includes(finding)
      ? `\n${renderFinding(finding, consequences, explained, references, style).join('\n')}\n`
      : [finding]
          .concat(consequences)
          .map((related) => briefFinding(related, style))
          .join('\n');
  });
  const procedures = detailed.flatMap((finding) => finding.procedures);
  // List the settings that the reference server ignores. They are valid and so are not findings, but a rehearsal on
  // that server does not test them.
  const lacks = settingsIgnoredByOwnServer(clusters.flatMap(({ files, running }) => (running === null ? files : [])));
  const notRehearsed = lacks.map((setting) => {
    return wrapWithIndent(`The reference server ignores ${toPrintableLine(setting)}.`, style.columns, '  ');
  });
  const known = findings.some(({ caseName }) => caseName === 'release')
    ? []
    : clusters.flatMap((cluster) => issuesOf(cluster, style.columns));
  const { checked, notChecked } = describeCoverage(clusters);
  const result = {
    details: [
      blocks.join('\n').replaceAll('\n\n\n', '\n\n').trim(),
      ...proceduresText(procedures, style.columns),
      [...accepted.map(acceptedFindingText), ...notCheckedLines(leftOut), ...ignoredLines(ignored)].join('\n'),
      [...known, ...notRehearsed].join('\n'),
    ],
    verdict: lossText(findings) + summary({ clusters, templates }, findings, accepted.length, verdict),
    evidence: checked.concat(liveSuggestionIfNeeded({ clusters, leftOut }) ?? []),
    notTested: notChecked,
    next: nextStep(roots, clusters, isVerbose, verdict),
  };
  return resultText(result, { isTTY: style.colour, columns: style.columns });
}

function nextStep(
  roots: readonly Finding[],
  [cluster]: readonly Deployment[],
  isVerbose: boolean,
  verdict: DoctorVerdict,
): NextStep {
  if (verdict.outcome === 'undecided' && verdict.lacksRelease)
    return ['Run the doctor again with your release as --version.'];
  // Suggest fixing the first error or warning. Skip warnings about a bug of the release, which editing the files cannot
  // remove.
  const first = roots.find(
    ({ severity, about }) => severity === 'error' || (severity === 'warning' && about.harm !== 'release'),
  );
  if (first !== undefined) {
    const more = isVerbose ? '' : ' --verbose explains every finding.';
    return [
      `Fix ${first.rule.id} at ${locationText(findingLocations(first)[0]!)} first, and run the doctor again.${more}`,
    ];
  }
  const files = cluster?.files ?? [];
  const [folder = 'conf/', other] = new Set(files.map(({ path }) => dirname(path)));
  const release = files.find(({ facts }) => facts.versionGiven)?.version ?? null;
  if (!cluster?.running) return clusterTestSuggestion(other === undefined ? folder : commonFolder(files), release);
  const [text, ...command] = clusterTestSuggestion(suggestedSaveFolder, release);
  return [`Write the settings with --save ${suggestedSaveFolder}. ${text}`, ...command];
}

/** A finding in one paragraph, with its fix but without its effect. */
function briefFinding(finding: Finding, style: TextStyle): string {
  const { severity, rule, text, follows, about } = finding;
  const fix = follows === null ? ` ${about.remedy}` : '';
  const places = abridgedList([...new Set(findingLocations(finding).map(locationText))], 1);
  return `${paint(style, colours[severity], severity.padEnd(8))} ${wrapWithIndent(`${rule.id}: ${text} (${places}).${fix}`, style.columns - indent.length, indent)}`;
}

/**
 * Returns lines that compare the releases and count the known issues. These are shown separately, because they are not
 * findings about the files.
 */
function issuesOf(cluster: Deployment, columns: number): string[] {
  const count = knownIssueCountSummary(cluster);
  if (count === null) return [];
  const advice = adviceForNamedReleases(cluster);
  const command = releasesCommand(cluster, advice?.hasOlderServers ? advice.from : count.version);
  const first = cluster.files.some(({ path }) => isServerAddress(path))
    ? `--save ${suggestedSaveFolder} writes the files, and `
    : '';
  return [
    ...(advice === null ? [] : [wrapWithIndent(adviceText(advice), columns, '  ')]),
    toPrintableLine(`${count.text}: ${first}${command} --all lists them.`),
  ];
}

const demoText = (scenario: string) =>
  `To see the effect on a local test cluster, rerun the doctor with --prove (${scenario}).`;

const indent = ' '.repeat(9);

function renderFinding(
  finding: Finding,
  consequences: readonly Finding[],
  explained: Set<string>,
  references: ReferenceResolver,
  style: TextStyle,
): string[] {
  const { rule, caseName, severity, text, about } = finding;
  const label = (severity: Severity) => paint(style, colours[severity], severity.padEnd(8));
  const [first, ...others] = new Set(findingLocations(finding).map(locationText));
  const row = (name: string, value: string) =>
    `${indent}${paint(style, 'dim', name.padEnd(6))} ${wrapWithIndent(value, style.columns - 16, ' '.repeat(16))}`;
  const head = [
    `${label(severity)} ${paint(style, 'bold', first!)}`,
    `${indent}${wrapWithIndent(`${rule.id}: ${text}`, style.columns - indent.length, indent)}`,
    ...(others.length === 0 ? [] : [row('also', abridgedList(others, placesShown))]),
  ];
  const hidden = consequences
    .filter((consequence) => consequence.severity === 'note')
    .slice(style.isVerbose ? Infinity : about.summarizes ? 0 : notesShown);
  const below = consequences
    .filter((consequence) => !hidden.includes(consequence))
    .map(({ rule: { id }, severity: level, text: wording, file, line }) => {
      const where = file === finding.file && line === finding.line ? '' : ` at ${locationText({ path: file, line })}`;
      const sentence = `${about.summarizes === true ? 'This includes' : 'The same fix resolves'} finding ${id}${where}: ${wording}.`;
      return `${label(level)} ${wrapWithIndent(sentence, style.columns - indent.length, indent)}`;
    });
  if (hidden.length > 0) below.push(`${label('note')} and ${hidden.length} more: --verbose lists them`);
  const kind = `${rule.id}/${caseName}: ${about.consequence} ${about.remedy}`;
  if (explained.has(kind)) return [...head, ...below];
  explained.add(kind);
  const basis = justificationOf(about, references);
  return [
    ...head,
    row('effect', about.consequence),
    row('fix', about.remedy),
    ...(style.isVerbose ? [row(basis.text === '' ? 'see' : 'why', justificationText(basis))] : []),
    ...(!style.isVerbose || typeof about.proof === 'string'
      ? []
      : [row('demo', demoText(references.scenario(about.proof)))]),
    ...below,
  ];
}

/** Returns the first sentence of the verdict if an error or a warning is about data loss; otherwise an empty string. */
function lossText(findings: readonly Finding[]): string {
  const losing = inReportOrder(findings).filter(
    ({ severity, about }) => severity !== 'note' && (about.losesData ?? about.harm === 'data'),
  );
  const names = [...new Set(losing.map(({ severity, rule }) => `${severity} ${rule.id}`))];
  return names.length === 0 ? '' : `This cluster can lose data: see ${listText(names)}. `;
}

function summary(
  { clusters, templates = [] }: Pick<DeploymentReading, 'clusters' | 'templates'>,
  findings: readonly Finding[],
  accepted: number,
  verdict: DoctorVerdict,
): string {
  const inClusters = clusters.flatMap((cluster) => [...cluster.files, ...cluster.workloads]);
  const files = new Set([...inClusters, ...templates].map(({ path }) => path));
  const apart = clusters.length > 1 ? ` in ${clusters.length} clusters, each checked separately` : '';
  const servers = clusters.flatMap(({ running }) =>
    running === null ? [] : [...running.namesrvs, ...running.controllers, ...running.brokers],
  );
  const [count, noun] = servers.length > 0 ? [servers.length, 'server'] : [files.size, 'file'];
  const judged = `${count} ${noun}${count === 1 ? '' : 's'}${apart}`;
  const counts = severities.map((severity) => countOf(findings, severity)).filter((text) => text !== null);
  if (accepted > 0) counts.push(`${accepted} accepted finding${accepted === 1 ? '' : 's'}`);
  if (counts.length === 0) counts.push(verdict.outcome === 'passed' ? 'no problems found' : 'no findings');
  return [`${judged}: ${counts.join(', ')}.`, ...verdictSentences(verdict)].join(' ');
}

function countOf(findings: readonly Finding[], severity: Severity): string | null {
  const found = findings.filter((finding) => finding.severity === severity).length;
  return found === 0 ? null : `${found} ${severity}${found === 1 ? '' : 's'}`;
}

function paint(style: TextStyle, format: Parameters<typeof styleText>[0], text: string): string {
  return style.colour ? styleText(format, text, { validateStream: false }) : text;
}
