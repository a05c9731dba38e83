import { t } from '../../../base/text/language.ts';
import { secondsText } from '../../../base/text/units.ts';
import { maxWriteGapMs } from '../../../lab/judge/invariants/writes.ts';
import type { FailureCost } from '../../../suite/failures/costs.ts';
import { groupsText } from './exposure.ts';
import { type ComparedFailure, type ComparedSide, type FailureComparison, failuresOf } from './failure-costs.ts';
import { comparedCostsOf } from './failure-findings.ts';

export interface FailureTable {
  /** The first row has the headings, and so has the first row of each further set of groups. */
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

export const failureTitles = (): Record<ComparedFailure, string> => ({
  'master killed': t`Master killed`,
  'master disconnected': t`Master cut off`,
  'slave killed': t`Slave stopped`,
});

/** @param expectsLoss whether a known issue of the new release loses messages if a master is cut off */
export function failureTableOf(comparisons: readonly FailureComparison[], expectsLoss: boolean): FailureTable {
  const rows = comparisons.flatMap(({ groups, before, after }) => {
    const mayLose = after.mode === 'elected' && after.replicas > 1 && (expectsLoss || !after.isSynchronous);
    const failures = Object.entries(failureTitles()) as [ComparedFailure, string][];
    return [
      [t`In ${groupsText(groups, 3)}`, t`Before: ${sideText(before)}`, t`After: ${sideText(after)}`],
      ...failures.map(([failure, title]) => [
        title,
        cellText(before, failure, false),
        cellText(after, failure, mayLose && failure === 'master disconnected'),
      ]),
    ];
  });
  return { rows, notes: notesOn(comparisons) };
}

function sideText(side: ComparedSide | null): string {
  if (side === null) return t`no group`;
  const modes = { fixed: t`fixed roles`, elected: t`controller mode`, dledger: t`DLedger mode` };
  return `${side.release}, ${modes[side.mode]}`;
}

function cellText(side: ComparedSide | null, failure: ComparedFailure, mayLose: boolean): string {
  if (side === null) return '';
  if (!failuresOf(side.replicas).includes(failure)) return t`no slave`;
  const cost = side.costs[failure];
  if (cost === undefined) return mayLose ? t`not measured; expect LOST messages` : t`not measured`;
  if (cost.writesContinue === 'unknown' && cost.loss === 'unknown') return t`not measured`;
  return t`${writesText(cost)}; ${lossText(cost)}`;
}

function writesText({ writesContinue, stoppedMs }: FailureCost): string {
  if (writesContinue === 'no') return t`no writes until it is back`;
  if (stoppedMs === null) return t`outage not measured`;
  return stoppedMs < maxWriteGapMs ? t`writes pause under 1 s` : t`writes back in ${secondsText(stoppedMs, 0)}`;
}

function lossText({ loss, lost, losses }: FailureCost): string {
  if (loss === 'no') return t`nothing lost`;
  if (loss === 'unknown') return t`loss not measured`;
  if (loss === 'possible') return t`CAN LOSE the last sends`;
  const longestMs = Math.max(0, ...losses.map(({ ms }) => ms));
  const count = lost.toLocaleString('en');
  if (longestMs >= 1_000) return t`LOSES ${secondsText(longestMs, 0)} of sends (${count})`;
  return lost > 0 ? t`LOSES the last sends (${count})` : t`LOSES messages`;
}

function notesOn(comparisons: readonly FailureComparison[]): string[] {
  const costs = comparedCostsOf(comparisons);
  const lossy = costs.map(({ after }) => after).filter(({ loss }) => loss === 'yes');
  const issues = [...new Set(lossy.flatMap(({ knownIssues }) => knownIssues))];
  const hasFailedOver = costs.some(({ failure, after }) => failure !== 'slave killed' && after.stoppedMs !== null);
  return [
    issues.length > 0 && t`The loss is the known issue ${issues.join(', ')}.`,
    lossy.some(({ allowed }) => allowed > 0) && t`The settings allow this loss.`,
    hasFailedOver && t`Apache's clients can need 30 s more to find a new master.`,
  ].filter((note) => note !== false);
}
