// Renders the output of the `releases` command.
import { wrapWithIndent } from '../../../base/text/wrap.ts';
import { describeMeasuredLosses } from '../../../model/comparison/outcome-text.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import {
  cautionTexts,
  requiredChangeSentences,
  dataKeyWarnings,
  issuesToMention,
  removedIssuesToMention,
  changesReleaseOrMode,
} from '../releases/advice-text.ts';
import type { Advice } from '../releases/advice.ts';
import { hazardChangesFromCurrent } from '../releases/hazard-changes.ts';
import { dataHazardsOf, type Hazard, hazardsOf, issueRemedyText } from '../releases/hazards.ts';
import { graveIssues } from '../releases/severity.ts';

const labelWidth = 9;

/**
 * Renders the most severe hazards that the target release adds, removes and keeps, and the changes that the user should
 * make.
 * @param assumed the assumptions that the comparison makes because the user did not specify these things
 */
export function renderReleases(advice: Advice, columns: number, assumed: readonly string[] = []): string {
  const { target } = advice;
  return [
    ...(changesReleaseOrMode(advice) ? changeRows(advice, columns) : [presentHazards(advice, columns)]),
    ...row('Change', [...dataKeyWarnings(advice), ...requiredChangeSentences(target)], columns),
    ...row('Assumed', assumed, columns),
    ...row('Caution', cautionTexts(advice), columns),
    ...row('Evidence', [describeMeasuredLosses(target.version, advice.shape)], columns),
  ].join('\n');
}

function changeRows({ target, from }: Advice, columns: number): string[] {
  const { added, kept } = hazardChangesFromCurrent(target);
  const grave = graveIssues(target).filter((issue) => kept.includes(issue));
  const titleRow = (label: string, releases: string, issue: KnownIssue) =>
    row(label, [`${releases}:`, titleWithEvidence(issue)], columns);
  const remedyRow = (remedy: string | null) => row('Remedy', remedy === null ? [] : [remedy], columns);
  return [
    ...issuesToMention(added).flatMap((issue) =>
      titleRow('Adds', target.version, issue).concat(remedyRow(issueRemedyText(issue))),
    ),
    // The upgrade itself fixes a removed issue, so show only the workaround for the time until the upgrade.
    ...removedIssuesToMention(target).flatMap((issue) =>
      titleRow('Removes', `${from} (yours)`, issue).concat(remedyRow(workaroundText(issue))),
    ),
    ...grave
      .slice(0, 1)
      .flatMap((issue) => titleRow('Keeps', 'Before and after', issue).concat(remedyRow(issueRemedyText(issue)))),
  ];
}

function presentHazards({ target: { current, migrations } }: Advice, columns: number): string {
  // If the accounts must be migrated, show only the data hazards. The "Change" row already mentions the open access
  // when it asks for that migration.
  const shownOf = migrations.includes('accounts') ? dataHazardsOf : hazardsOf;
  return renderHazards(shownOf([current]), columns, current.version);
}

export function renderHazards(hazards: readonly Hazard[], columns: number, running?: string): string {
  const named = (version: string) => (version === running ? `${version} (yours)` : version);
  return hazards
    .flatMap(({ versions, text, remedy }) =>
      row('Hazard', [`${versions.map(named).join(', ')}:`, text], columns).concat(row('Remedy', [remedy], columns)),
    )
    .join('\n');
}

function row(label: string, sentences: readonly string[], columns: number): string[] {
  if (sentences.length === 0) return [];
  return [label.padEnd(labelWidth) + wrapWithIndent(sentences.join(' '), columns - labelWidth, ' '.repeat(labelWidth))];
}
