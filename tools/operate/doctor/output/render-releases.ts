// The output of `releases`.
import { wrap } from '../../../base/text/wrap.ts';
import { measuredOutcome } from '../../../model/comparison/choice-text.ts';
import { cautionTexts, changeTexts, dataTexts } from '../releases/advice-text.ts';
import type { Advice } from '../releases/advice.ts';
import { dataHazardsOf, type Hazard, hazardsOf } from '../releases/hazards.ts';

const labelWidth = 9;

/**
 * What to change, and the main hazards of the running, the advised and the newest release.
 * @param assumed what the advice takes for granted because the user did not say it
 */
export function renderReleases(advice: Advice, columns: number, assumed: readonly string[] = []): string {
  const { best, releases } = advice;
  // The row "Change" states open access where it asks to move the accounts.
  const shownOf = best.migrations.includes('accounts') ? dataHazardsOf : hazardsOf;
  return [
    ...row('Assumed', assumed, columns),
    ...row('Change', [...dataTexts(advice), ...changeTexts(best)], columns),
    ...row('Caution', cautionTexts(advice), columns),
    renderHazards(shownOf([best.current, best, releases[0]!]), columns, best.current.version),
    ...row('Evidence', [measuredOutcome(best.version, advice.shape)], columns),
  ].join('\n');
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
