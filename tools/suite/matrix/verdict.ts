import { exitCodeOf, type Outcome, type Verdict, worstOutcome } from '../../base/verdict.ts';
import { cellParticipants } from './cell-targets.ts';
import { referenceLineUp } from './line-up.ts';
import { allCells, allEntries, type Matrix, type MatrixCell, type MatrixEntry, type MatrixLineUp } from './result.ts';

export interface MatrixVerdict extends Verdict {
  readonly failed: readonly MatrixEntry[];
  /** The named targets without any result, whose cells were all left out for lack of time. */
  readonly skippedTargets: readonly string[];
  /** True if a release could not be prepared, and no cell failed. */
  readonly isSetupError: boolean;
}

/** Cells that were not planned are ignored. A planned cell that did not run leaves the matrix undecided. */
export function matrixVerdict(matrix: Pick<Matrix, 'lineUps'>): MatrixVerdict {
  const cells = allEntries(matrix);
  const skippedTargets = skippedTargetsOf(matrix);
  const isOpen = !cells.some(isTested) || skippedTargets.length > 0;
  const outcome = worstOutcome([...cells.map(outcomeOfCell), isOpen ? 'undecided' : 'passed']);
  return {
    outcome,
    failed: cells.filter((cell) => outcomeOfCell(cell) === 'failed'),
    skippedTargets,
    isSetupError: outcome !== 'failed' && cells.some(({ source }) => source === 'not startable'),
  };
}

export function matrixExitCode(verdict: MatrixVerdict): number {
  return verdict.isSetupError ? 3 : exitCodeOf(verdict);
}

/** Adds the outcome that `matrix.json` states. */
export function withOutcome(matrix: Matrix): Matrix {
  return { ...matrix, outcome: matrixVerdict(matrix).outcome };
}

function outcomeOfCell({ outcome, verdict, source }: MatrixEntry): Outcome {
  if (outcome !== undefined) return outcome;
  if (verdict === 'fail' || verdict === 'deviates') return 'failed';
  return verdict === 'inconclusive' || source === 'interrupted' || source === 'not startable' ? 'undecided' : 'passed';
}

const isTested = ({ verdict }: MatrixEntry): boolean => verdict !== null && verdict !== 'unsupported';

function skippedTargetsOf(matrix: Pick<Matrix, 'lineUps'>): string[] {
  if (allCells(matrix).every(({ cell }) => cell.source !== 'left out')) return [];
  const targetsOf = (test: (cell: MatrixCell) => boolean) =>
    new Set(
      allCells(matrix)
        .filter(({ cell }) => test(cell))
        .flatMap(({ lineUp, cell }) => targetsIn(lineUp, cell)),
    );
  const covered = targetsOf((cell) => cell.source === 'other shard' || isTested(cell));
  return [...targetsOf(({ source }) => source === 'left out').difference(covered)].filter(
    (target) => target !== referenceLineUp.target,
  );
}

/** Returns the targets that a cell starts. In a list of two targets, the new one comes first. */
function targetsIn({ target, guest, roles }: MatrixLineUp, cell: MatrixCell): string[] {
  return cellParticipants(cell, (role, release) =>
    release === 'guest' ? guest! : (roles[role] ?? target).split(',').at(release === 'old' ? -1 : 0)!,
  ).map((participant) => participant.target);
}
