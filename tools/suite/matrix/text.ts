import { existsSync } from 'node:fs';
import path from 'node:path';
import { styleText } from 'node:util';
import { countWithNoun, durationText } from '../../base/text/units.ts';
import { cellOutcomeText } from '../report/compatibility.ts';
import { type Verdict, verdicts } from '../report/types.ts';
import { verdictWords } from '../report/verdicts.ts';
import { allCells, allEntries, type CellSource, type Matrix, type MatrixCell, type MatrixLineUp } from './result.ts';
import { cellsNotPassed, matrixGridSections, observedText, columnHeadingLines } from './grid.ts';
import { splitNamedAndComparisons } from './line-up.ts';
import { failureKindOf, comparisonSummary, cellSourceCountsText, matrixSummary, lineUpTitle } from './summary.ts';
import { rolloutText, walkFailureText, walksNotPassed } from './rollout/text.ts';
import { matrixVerdict } from './verdict.ts';
import { releaseListFile } from '../../model/known-issues/known-failing.ts';
import { tableLines } from '../../base/text/table.ts';
import { displayPath } from '../../base/paths/user-folder.ts';
import { shellQuoted, switchlabCommand } from '../../base/text/own-command.ts';
import type { CommandResult, NextStep } from '../../base/text/result.ts';
import { usesOnlyReferenceServer } from '../report/text/run-scope.ts';

const signs: Readonly<Record<Verdict, string>> = {
  pass: '✓',
  deviates: '≈',
  fail: '✕',
  inconclusive: '?',
  unsupported: '–',
};
const colours = {
  pass: 'green',
  deviates: 'yellow',
  fail: 'red',
  inconclusive: 'yellow',
  unsupported: 'gray',
} as const;
const notTested = '·';
const meanings: Readonly<Record<Verdict, string>> = {
  ...verdictWords,
  pass: 'as documented',
};
/** The maximum number of untested pairings that the output names. `matrix.json` has all of them. */
const untestedMax = 4;
/** If the grid would be wider than this many characters, its columns get numbers as headings. */
const widthMax = 120;

/**
 * Returns the final output of the `matrix` command.
 * @param folder the run's folder, whose HTML page the output points to
 */
export function matrixResult(matrix: Matrix, folder?: string): CommandResult {
  const { named, comparisons } = splitNamedAndComparisons(matrix.lineUps);
  // Omit unsupported cells of the comparison with the reference server. They neither affect the exit code nor show a
  // known issue, and the HTML page has them.
  const differing = [
    ...cellsNotPassed(named),
    ...cellsNotPassed(comparisons).filter(({ cell }) => cell.verdict !== 'unsupported'),
  ];
  const faultyWalks = [...named, ...comparisons].flatMap((lineUp) =>
    walksNotPassed(lineUp).map((walk) => walkFailureText(walk, lineUpTitle(lineUp))),
  );
  const isCompared =
    comparisons.length > 0 && matrixVerdict({ lineUps: named }).outcome === matrixVerdict(matrix).outcome;
  return {
    details: [gridText(named), rolloutText(named), [...differing.map(renderDiffering), ...faultyWalks].join('\n')],
    verdict: matrixSummary(matrix),
    evidence: [
      `Combinations: ${cellSourceCountsText(matrix)}; ${durationText(matrix.durationMs)}.`,
      ...(isCompared ? [comparisonSummary({ ...matrix, lineUps: comparisons })] : []),
    ],
    notTested: untestedAreasOfMatrix(matrix),
    next: nextStep(matrix),
    files: folder === undefined ? {} : { Report: displayPath(path.join(folder, 'matrix.html')) },
  };
}

export function untestedAreasOfMatrix({ lineUps, budget }: Matrix): string[] {
  const uncovered = budget?.uncovered ?? [];
  return [
    ...(lineUps.every(usesOnlyReferenceServer) ? ['Apache RocketMQ, because only the reference server ran'] : []),
    ...uncovered.slice(0, untestedMax),
    ...(uncovered.length > untestedMax ? [countWithNoun(uncovered.length - untestedMax, 'more pairing')] : []),
    ...(lineUps.every(({ client }) => client === null) ? ['published clients'] : []),
    'your own configuration',
  ];
}

function nextStep(matrix: Matrix): NextStep {
  const has = (source: CellSource) => allEntries(matrix).some((entry) => entry.source === source);
  const { outcome, failed } = matrixVerdict(matrix);
  if (outcome === 'failed' && failed.every((cell) => failureKindOf(cell) === 'known')) return excuseStep(matrix);
  if (outcome === 'failed') return ['Open the report, where each cell links to its steps, timeline and server logs.'];
  if (has('not startable')) return ['Fix what kept a release from starting, and run the same command again.'];
  const hasTargetFile = matrix.lineUps.some(({ titles = {} }) => Object.keys(titles).length > 0);
  const more = hasTargetFile ? 'Raise --budget.' : 'Run the same command to continue.';
  if (has('left out')) return [`${matrix.budget?.seconds} s were not enough for all combinations. ${more}`];
  if (outcome === 'undecided') return ['Run the same command again.'];
  if (has('other shard'))
    return [
      'Merge this shard with the others:',
      switchlabCommand('report', `merge ${shellQuoted(matrix.run)} OTHER_SHARDS --name whole`),
    ];
  if (matrix.lineUps.every(usesOnlyReferenceServer))
    return ['Name releases of Apache RocketMQ:', switchlabCommand('matrix', '--old 4.9.7 --new apache:latest')];
  return [
    'Rehearse the upgrade with your configuration files:',
    switchlabCommand('rehearse', 'conf/ --from OLD_RELEASE --to NEW_RELEASE'),
  ];
}

function excuseStep({ lineUps }: Matrix): NextStep {
  const releases = lineUps.flatMap(({ target }) => target.split(',')).map((name) => name.replace(/^apache:/, ''));
  const [shipped, other] = new Set(releases.map(releaseListFile).filter(existsSync));
  if (shipped === undefined || other !== undefined)
    return ['To accept these known issues, list their ids in a file, and pass it to --known-failing.'];
  return [`To accept the known issues of this release, add --known-failing ${shellQuoted(displayPath(shipped))}.`];
}

export function gridText(lineUps: readonly MatrixLineUp[]): string {
  return [...renderGrid(lineUps), legendOf(lineUps)].join('\n');
}

/** Returns the grid's legend, which explains only the symbols that appear in the grid. */
function legendOf(lineUps: readonly MatrixLineUp[]): string {
  const present = new Set(allCells({ lineUps }).map(({ cell }) => cell.verdict));
  const known = verdicts
    .filter((verdict) => present.has(verdict))
    .map((verdict) => `${signs[verdict]} ${meanings[verdict]}`);
  return [...known, ...(present.has(null) ? [`${notTested} not tested`] : [])].join('   ');
}

function renderGrid(lineUps: readonly MatrixLineUp[]): string[] {
  const rows = matrixGridSections(lineUps).flatMap(({ brokers, rows }) =>
    [[brokers]].concat(
      rows.map(({ nameservers, documented, cells }) =>
        [`  ${nameservers}`, cellOutcomeText(documented)].concat(cells.map(signOf)),
      ),
    ),
  );
  const headings = lineUps.map(columnHeadingLines);
  const head = Array.from({ length: Math.max(...headings.map(({ length }) => length)) }, (_, line) =>
    ['', line === 0 ? 'documented' : ''].concat(headings.map((heading) => heading[line] ?? '')),
  );
  const lines = tableLines([...head, ...rows]);
  if (lines.slice(0, head.length).every(({ length }) => length <= widthMax)) return lines;
  return [
    ...tableLines([['', 'documented', ...headings.map((_, i) => String(i + 1))], ...rows]),
    '',
    ...tableLines(headings.map((heading, i) => [String(i + 1), heading.join(', ')])),
  ];
}

/** Returns the symbol for a cell's verdict. It is coloured only on a terminal. */
function signOf(cell: MatrixCell | undefined): string {
  if (cell === undefined) return '';
  const { verdict } = cell;
  return verdict === null ? notTested : styleText(colours[verdict], signs[verdict], { stream: process.stdout });
}

function renderDiffering({ lineUp, cell, servers }: ReturnType<typeof cellsNotPassed>[number]): string {
  const { verdict, documented, reason } = cell;
  return [
    `${verdictWords[verdict!].toUpperCase()}  ${servers} (${lineUpTitle(lineUp)})`,
    `  documented: ${cellOutcomeText(documented)}; seen: ${observedText(cell)}`,
    ...(reason === null ? [] : [`  ${reason}`]),
  ].join('\n');
}
