// The output of `releases`.
import { wrap } from '../../../base/text/wrap.ts';
import { measuredOutcome } from '../../../model/comparison/outcome-text.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { type KnownIssue, workaroundText } from '../../../model/known-issues/known-issue.ts';
import {
  cautionTexts,
  changeTexts,
  dataTexts,
  gravestOf,
  gravestRemovedOf,
  isChange,
} from '../releases/advice-text.ts';
import type { Advice } from '../releases/advice.ts';
import { changesOf } from '../releases/hazard-changes.ts';
import { dataHazardsOf, type Hazard, hazardsOf, remedyOf } from '../releases/hazards.ts';
import { graveIssues } from '../releases/severity.ts';

const labelWidth = 9;

/**
 * The gravest hazards that the target adds, removes and keeps, and what to change.
 * @param assumed what the comparison takes for granted because the user did not say it
 */
export function renderReleases(advice: Advice, columns: number, assumed: readonly string[] = []): string {
  const { target } = advice;
  return [
    ...(isChange(advice) ? changeRows(advice, columns) : [presentHazards(advice, columns)]),
    ...row('Change', [...dataTexts(advice), ...changeTexts(target)], columns),
    ...row('Assumed', assumed, columns),
    ...row('Caution', cautionTexts(advice), columns),
    ...row('Evidence', [measuredOutcome(target.version, advice.shape)], columns),
  ].join('\n');
}

function changeRows({ target, from }: Advice, columns: number): string[] {
  const { added, kept } = changesOf(target);
  const grave = graveIssues(target).filter((issue) => kept.includes(issue));
  const titleRow = (label: string, releases: string, issue: KnownIssue) =>
    row(label, [`${releases}:`, titleWithEvidence(issue)], columns);
  const remedyRow = (remedy: string | null) => row('Remedy', remedy === null ? [] : [remedy], columns);
  return [
    ...gravestOf(added).flatMap((issue) => titleRow('Adds', target.version, issue).concat(remedyRow(remedyOf(issue)))),
    // The upgrade is the remedy of a removed issue, so only a workaround for the time until then is shown.
    ...gravestRemovedOf(target).flatMap((issue) =>
      titleRow('Removes', `${from} (yours)`, issue).concat(remedyRow(workaroundText(issue))),
    ),
    ...grave
      .slice(0, 1)
      .flatMap((issue) => titleRow('Keeps', 'Before and after', issue).concat(remedyRow(remedyOf(issue)))),
  ];
}

function presentHazards({ target: { current, migrations } }: Advice, columns: number): string {
  // The row "Change" states open access where it asks to move the accounts.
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
  return [label.padEnd(labelWidth) + wrap(sentences.join(' '), columns - labelWidth, ' '.repeat(labelWidth))];
}
