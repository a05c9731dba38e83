// What a rehearsal prints without --verbose: its obstacles, one line for each step, and the result.

import { t, translatedCount } from '../../../base/text/language.ts';
import { actionText } from '../../../lab/upgrade/plan-runner.ts';
import { warningsOf } from '../../../lab/upgrade/rules/order-rule.ts';
import type { ScriptStep } from '../../../lab/upgrade/script.ts';
import { settlementOffer } from '../guarantees/acceptance.ts';
import { displayText } from '../runbook/display-text.ts';
import { outageSummary } from '../runbook/outages.ts';
import type { Runbook } from '../runbook/runbook.ts';
import type { Assessment } from './assessment.ts';
import { dryRunScope } from './scope.ts';

/** Everything that prevents "go ahead" whatever the rehearsal shows, with the entries that would accept it. */
export function obstacleLines(assessment: Assessment): string[] {
  const { dangers, fixFirst, decisions, risks, advice, isAdvisedAgainst, settlement } = assessment;
  const texts = [
    ...dangers,
    ...risks,
    ...(isAdvisedAgainst ? [advice!] : []),
    ...fixFirst.map((note) => t`Fix first: ${note}`),
    ...decisions,
  ];
  if (texts.length === 0) return [];
  return [
    t`Known before any server starts, and in the way of "go ahead":`,
    ...texts.map((text) => `- ${displayText(text)}`),
    ...settlementOffer(settlement, false),
    '',
  ];
}

export function mistakeLines(script: readonly ScriptStep[]): string[] {
  return warningsOf(script).flatMap(({ place, harm, remedy }) =>
    [`${place()}  ${harm}`, `    ${remedy}`].map(displayText),
  );
}

/** For example, `[3/12] stop (broker-a-1)`. */
export function stepLine(
  { number, action, members, isInserted }: Pick<ScriptStep, 'isInserted' | 'number' | 'action' | 'members'>,
  total: number,
  isRollback = false,
): string {
  const names =
    members.length > 3 ? translatedCount(members.length, 'server') : members.map(({ name }) => name).join(', ');
  const what = action.verb === 'upgrade' ? (action.of === 'to' ? 'upgrade' : 'downgrade') : actionText(action);
  const mark = action.verb === 'run' ? `: ${t`not rehearsed`}` : isInserted ? `: ${t`added by rehearse`}` : '';
  return displayText(
    `[${isRollback ? 'undo ' : ''}${number}/${total}] ${what}${action.verb === 'pause' ? '' : ` (${names})`}${mark}`,
  );
}

interface Closing {
  readonly runbook: Runbook;
  readonly script: readonly ScriptStep[];
  readonly evidence: readonly string[];
  readonly offer: readonly string[];
}

export function closingLines({ runbook, script, evidence, offer }: Closing): string[] {
  const { overview, conclusion, outages, scope, ownServer } = runbook;
  const widths = overview[0]!.map((_, i) => Math.max(...overview.map((cells) => cells[i]!.length)));
  return [
    ...overview.map((cells) => `  ${cells.map((cell, i) => cell.padEnd(widths[i]!)).join('   ')}`.trimEnd()),
    '',
    conclusion.text,
    ...conclusion.changes.map((change) => `- ${change}`),
    ...mistakeLines(script),
    '',
    ...evidence,
    ...(outages.length === 0 ? [] : [t`By hand: ` + outageSummary(outages)]),
    scope[1] ?? dryRunScope(),
    ...(ownServer === null ? [] : [ownServer.said, `  ${ownServer.command}`]),
    ...offer,
  ];
}
