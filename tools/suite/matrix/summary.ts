import { reportTitle } from '../report/text/report-name.ts';
import type { Verdict } from '../report/types.ts';
import { countWithNoun } from '../../base/text/units.ts';
import { listText } from '../../base/text/list.ts';
import { splitNamedAndComparisons } from './line-up.ts';
import { allCells, type Matrix, type MatrixEntry, type MatrixLineUp, type CellSource, cellSources } from './result.ts';
import { rolloutSentences } from './rollout/text.ts';
import { matrixVerdict } from './verdict.ts';

/**
 * Returns the summary sentence for the releases that the user named. It mentions the comparisons with Switchlab's own
 * server only if they decide the exit code.
 */
export function matrixSummary(matrix: Matrix): string {
  const { named, comparisons } = splitNamedAndComparisons(matrix.lineUps);
  const namedMatrix = { ...matrix, lineUps: named };
  if (matrixVerdict(namedMatrix).outcome === matrixVerdict(matrix).outcome) return summaryOf(namedMatrix);
  return `${summaryOf(namedMatrix)} ${comparisonSummary({ ...matrix, lineUps: comparisons })}`;
}

export function comparisonSummary(comparisons: Matrix): string {
  return `With the reference server: ${countsText(comparisons)}`;
}

function summaryOf(matrix: Matrix): string {
  const { outcome, skippedTargets: skipped } = matrixVerdict(matrix);
  if (skipped.length === 0 || outcome === 'failed') return countsText(matrix);
  const cells = allCells(matrix);
  const tested = cells.filter(({ cell }) => cell.verdict !== null).length;
  return `No result for ${skipped.join(', ')}: the time ran out after ${tested} of ${countWithNoun(cells.length, 'combination')}. Raise --budget.`;
}

/** Summarizes the cells' verdicts, for example `2 of 24 combinations do not behave as documented.` */
function countsText(matrix: Matrix): string {
  const tables = matrix.lineUps.map((lineUp) => ({ ...lineUp, walks: [] }));
  return [tableCountsText({ ...matrix, lineUps: tables }), ...rolloutSentences(matrix.lineUps)].join(' ');
}

function tableCountsText(matrix: Matrix): string {
  const cells = allCells(matrix).map(({ cell }) => cell);
  const count = (verdict: Verdict) => cells.filter((cell) => cell.verdict === verdict).length;
  const { outcome, failed } = matrixVerdict(matrix);
  const open = count('inconclusive');
  const known = count('deviates');
  const unsupported = count('unsupported');
  const tested = cells.filter(({ verdict }) => verdict !== null).length - unsupported;
  const rest = cells.length - tested - unsupported;
  const more = rest === 0 ? '' : ` ${rest} more ${rest === 1 ? 'was' : 'were'} not tested.`;
  const of = countWithNoun(tested, 'combination');
  if (tested === 0) return 'No combination was tested.';
  if (outcome === 'failed') return `${failureSentences(failed, of).join(' ')}${more}`;
  if (open > 0) return `No difference from the documentation, but ${open} of ${of} could not be completed.${more}`;
  const apart = known === 0 ? '' : `, apart from ${known} with a known issue that --known-failing excuses`;
  const offline = cells.filter(({ verdict, observed }) => verdict === 'pass' && observed === 'not online').length;
  const meaning = offline === 0 ? '' : ` For ${offline}, that means that the brokers do not come online.`;
  const subject = tested === 1 ? 'The combination behaves' : `All ${of} behave`;
  if (outcome === 'undecided')
    return `The run is incomplete: ${of} showed no difference from the documentation.${more}`;
  return `${subject} as documented${apart}.${meaning}${more}`;
}

/** @param of the number of tested combinations, with its noun */
function failureSentences(failed: readonly MatrixEntry[], of: string): string[] {
  const { differing = [], unstarted = [], known = [] } = Object.groupBy(failed, failureKindOf);
  const issues = [...new Set(known.flatMap(({ knownIssues = [] }) => knownIssues))];
  const ids = issues.length === 0 ? '' : `: ${listText(issues)}`;
  return [
    differing.length > 0 &&
      `${differing.length} of ${of} ${differing.length === 1 ? 'does' : 'do'} not behave as documented.`,
    unstarted.length > 0 && `The servers did not start in ${unstarted.length} of ${of}.`,
    known.length > 0 && `${known.length} of ${of} failed with a known issue${ids}.`,
  ].filter((sentence) => sentence !== false);
}

export function failureKindOf({ verdict, didNotStart, knownIssues }: MatrixEntry): 'differing' | 'unstarted' | 'known' {
  if (didNotStart) return 'unstarted';
  return verdict === 'deviates' || (verdict !== 'fail' && knownIssues !== undefined) ? 'known' : 'differing';
}

/** The display title of a line-up: `Apache RocketMQ 5.3.3 and 4.9.7, client go`. */
export function lineUpTitle({
  roles,
  client,
  ...tested
}: Pick<MatrixLineUp, 'target' | 'guest' | 'roles' | 'client' | 'titles'>): string {
  return reportTitle({ ...tested, roles: client === null ? roles : { ...roles, client }, guest: tested.guest ?? null });
}

export const cellSourceLabels: Readonly<Record<CellSource, string>> = {
  played: 'tested now',
  cache: 'from an earlier run',
  'left out': 'skipped for lack of time',
  'other shard': 'in another shard',
  interrupted: 'not reached',
  'not startable': 'could not start',
};

export function cellSourceCountsText(matrix: Matrix): string {
  const cells = allCells(matrix);
  return cellSources
    .map((source) => [cells.filter(({ cell }) => cell.source === source).length, cellSourceLabels[source]] as const)
    .filter(([count]) => count > 0)
    .map(([count, text]) => `${count} ${text}`)
    .join(', ');
}

/**
 * Returns a sentence that lists the targets, and pairs of targets, that no tested cell covers. It applies to a run with
 * a time limit.
 */
export function untestedText({ budget }: Matrix): string {
  const uncovered = budget?.uncovered ?? [];
  if (uncovered.length === 0) return 'Every version was tested in each of its roles, and with every other one.';
  return `Not tested at all: ${uncovered.join('; ')}.`;
}
