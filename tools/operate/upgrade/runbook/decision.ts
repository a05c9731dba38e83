// The facts from which an operator decides whether to go ahead. The last screen and the runbook's verdict print them.
import { t } from '../../../base/text/language.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { upgradeFindingPrefix } from '../../doctor/accepted.ts';
import { type AcceptableRisk, acceptedEntries, openEntries, trialLossRiskName } from '../guarantees/acceptance.ts';
import type { DataLossExposure } from '../guarantees/exposure.ts';
import { compareFailures, type FailureComparison } from '../guarantees/failure-costs.ts';
import { comparedSetupsOf } from '../guarantees/failure-setups.ts';
import { type FailureTable, failureTableOf } from '../guarantees/failure-table.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { RunbookSections } from './around-steps.ts';
import { list, paragraph, type RunbookBlock } from './pages/blocks.ts';
import { displayText } from './pages/display-text.ts';
import { type SettingsDiff, settingsDiffsOf } from './setting-changes.ts';

export interface DecisionFacts {
  /** The groups that the plan affects. */
  readonly groups: readonly string[];
  readonly failures: FailureTable;
  readonly settings: readonly SettingsDiff[];
  /** One risk for each entry that the `--accept` file lacks. */
  readonly open: readonly AcceptableRisk[];
  /** One risk for each entry that settles something. */
  readonly accepted: readonly AcceptableRisk[];
}

/**
 * @param measured undefined if the cost of failures was not measured
 * @param shown the names of the risks that the rehearsal has shown; undefined after a dry run
 */
export function decisionFactsOf(
  files: PlannedFiles,
  { settlement, exposure }: RunbookSections,
  measured: readonly FailureComparison[] | undefined,
  shown: readonly string[] | undefined,
): DecisionFacts {
  const failures = measured ?? compareFailures(comparedSetupsOf(files));
  const issues = issuesOfDisconnection(exposure);
  return {
    groups: failures.flatMap(({ groups }) => groups),
    failures: failureTableOf(failures, issues.length > 0),
    settings: settingsDiffsOf(files),
    open: openEntries(settlement, shown ?? foreseenRisks(failures, exposure, issues)),
    accepted: acceptedEntries(settlement),
  };
}

/** Returns the ids of the known issues by which the upgraded cluster loses messages whenever a master is cut off. */
function issuesOfDisconnection({ knownLosses }: DataLossExposure): string[] {
  const triggered = knownIssues().filter(({ audit }) => audit?.avoids?.includes('disconnected-master'));
  return triggered.flatMap(({ id }) => (knownLosses?.some((loss) => loss.id === id && loss.isGrave) ? id : []));
}

/** Returns the names of the risks that the trials of a rehearsal can be expected to show. */
function foreseenRisks(
  failures: readonly FailureComparison[],
  { asynchronousGroups, knownLosses }: DataLossExposure,
  issues: readonly string[],
): string[] {
  const replicated = failures.filter(({ after }) => after.replicas > 1);
  const staysAsynchronous = replicated.some(
    ({ groups, before }) => !before?.isSynchronous && groups.some((group) => asynchronousGroups.includes(group)),
  );
  const elected = replicated.filter(({ after }) => after.mode === 'elected');
  const isAdded = (id: string) => knownLosses!.some((loss) => loss.id === id && loss.isAdded);
  return [
    ...issues.filter((id) => elected.some(({ before }) => before?.mode !== 'elected' || isAdded(id))),
    ...(staysAsynchronous ? [trialLossRiskName] : []),
  ];
}

export function decisionBlocks(facts: DecisionFacts | undefined): RunbookBlock[] {
  if (facts === undefined) return [];
  const { failures, settings, open, accepted } = facts;
  const table: RunbookBlock = { kind: 'table', rows: failures.rows.map((cells) => cells.map(displayText)) };
  const entries = (risks: readonly AcceptableRisk[]) =>
    list(risks.map(({ name, text, summary = text }) => `${upgradeFindingPrefix}${name}: ${summary}`));
  return [
    ...titled(
      t`What a failure costs`,
      failures.rows.length === 0 ? [] : [table, ...failures.notes.map((note) => paragraph(note))],
    ),
    ...titled(t`Settings`, list(settings.map(({ servers, changes }) => `${servers}: ${changes.join('; ')}`))),
    ...titled(t`To decide`, entries(open)),
    ...titled(t`Accepted`, entries(accepted)),
  ];
}

function titled(title: string, blocks: readonly RunbookBlock[]): RunbookBlock[] {
  return blocks.length === 0 ? [] : [paragraph(title, { tone: 'verdict' }), ...blocks];
}
