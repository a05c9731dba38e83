// The summary of a run's statements, which the terminal, the run's page and GitHub show in the same words.
import { countWithNoun } from '../../../base/text/units.ts';
import type { RunReport } from '../types.ts';
import { countStatements, type JudgedStatement, statementVerdicts } from './judge.ts';
import { contradictedStatementIds, coversGuide, statementsOfRun } from './of-run.ts';
import type { DetectedViolationCounts } from './proof.ts';
import { guideTag, isGuideSection } from './sections.ts';
import { runVerdict } from '../run-verdict.ts';
import { runSummary } from '../verdict.ts';

export interface GuideSummary {
  readonly headline: string;
  readonly heading: readonly string[];
  /** One table row of counts for each section. */
  readonly rows: readonly (readonly string[])[];
  /** The guide's statements whose verdict is not `holds`, in the guide's order. */
  readonly exceptions: readonly JudgedStatement[];
}

/**
 * Returns the headline of a run. It also counts the statements that do not hold, because a statement can be false
 * although no scenario failed.
 */
export function runHeadline(report: RunReport): string {
  const hasFailed = runVerdict(report).failed.some(({ verdict }) => verdict === 'fail');
  if (hasFailed && report.labDefect !== undefined)
    return `${runSummary(report)} A failure was intended: --lab-defect breaks the server.`;
  const count = hasFailed ? 0 : countFalseStatements(report);
  if (count === 0) return runSummary(report);
  return `${runSummary(report)} The run also shows that ${countWithNoun(count, 'statement about RocketMQ does', 'statements about RocketMQ do')} not hold.`;
}

export function countFalseStatements(report: RunReport): number {
  if (report.scenarios.every(({ requirements }) => requirements.length === 0)) return 0;
  const all = statementsOfRun(report).flatMap(({ statements }) => statements);
  return all.filter(({ verdict }) => verdict === 'does not hold').length;
}

/** Summarizes the verdicts on the deployment guide. Returns null if the run covers only a part of the guide. */
export function guideSummary(report: RunReport): GuideSummary | null {
  if (!coversGuide(report)) return null;
  const sections = statementsOfRun(report);
  const guide = sections.filter(isGuideSection);
  const all = guide.flatMap(({ statements }) => statements);
  const others = {
    title: 'Other sources',
    statements: sections.flatMap((section) => (isGuideSection(section) ? [] : section.statements)),
  };
  const shown = report.selection.tags === guideTag ? guide : [...guide, others];
  const apart = report.scenarios.filter(
    (scenario) => scenario.verdict === 'fail' && contradictedStatementIds(report, scenario).length === 0,
  );
  const besides =
    apart.length === 0
      ? ''
      : ` Besides, ${countWithNoun(apart.length, 'scenario')} failed outside the checks of any statement.`;
  return {
    headline: `The deployment guide has ${all.length} statements: ${statementCountsText(all)}.${besides}${proofSentence(all)}`,
    heading: ['Section', ...statementVerdicts, 'violations detected'],
    rows: shown.map(({ title, statements }) =>
      [title].concat(countStatements(statements).map(String), detectedOfPlanted(statements)),
    ),
    exceptions: all.filter(({ verdict }) => verdict !== 'holds'),
  };
}

function detectedOfPlanted(statements: readonly JudgedStatement[]): string {
  const sum = (key: keyof DetectedViolationCounts) =>
    statements.reduce((total, { violations }) => total + violations[key], 0);
  return `${sum('detected')} of ${sum('planted')}`;
}

function proofSentence(statements: readonly JudgedStatement[]): string {
  return ` The scenarios that passed detect ${detectedOfPlanted(statements)} planted violations.`;
}

/** Formats the number of statements with each verdict, for example `53 hold, 1 does not hold, 2 not tested`. */
export function statementCountsText(statements: readonly JudgedStatement[]): string {
  const plurals = ['hold', 'do not hold', 'not proven', 'not tested'];
  return countStatements(statements)
    .flatMap((count, i) => (count === 0 ? [] : countWithNoun(count, statementVerdicts[i]!, plurals[i])))
    .join(', ');
}
