import { isSkippedTriggerNote } from '../../../lab/audit/loss-triggers.ts';
import { allCapabilities, capabilities } from '../../../lab/targets/capabilities.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import type { ScenarioResult } from '../types.ts';
import { auditNotes } from '../../../lab/run/notes.ts';

type Audited = Pick<ScenarioResult, 'observations' | 'absentIssues' | 'knownIssues'>;

/** Summarizes the final audits of a run: the known issues that they found and the checks that they skipped. */
export function auditRemarks(scenarios: readonly Audited[]): string[] {
  const issues = [...Map.groupBy(valuesOf(scenarios, auditNotes.knownIssue), String)]
    .map(([id, { length }]) => `${id} (${length} scenario${length === 1 ? '' : 's'})`)
    .sort();
  const undeclared = valuesOf(scenarios, auditNotes.skipped);
  const skipped = allCapabilities
    .filter((capability) => undeclared.includes(capability))
    .map((capability) => `${capabilities[capability]} (${capability})`);
  const unread = valuesOf(scenarios, auditNotes.notChecked).filter((what) => what === auditNotes.unreadMessages).length;
  return [
    ...absentIssueRemarks(scenarios),
    ...(unread === 0 ? [] : [`Not checked in ${countWithNoun(unread, 'scenario')}: ${auditNotes.unreadMessages}.`]),
    ...leftOutFaults(scenarios),
    ...(issues.length === 0
      ? []
      : [
          `\nThe final audit found known issues:${scenarios.length === 1 ? titlesOf(valuesOf(scenarios, auditNotes.knownIssue)) : ` ${issues.join(', ')}.`}`,
        ]),
    ...(skipped.length === 0 ? [] : [`\nNot checked, because this server does not promise it:${listOf(skipped)}`]),
  ];
}

export function absentIssueRemarks(scenarios: readonly Audited[]): string[] {
  const shown = [
    ...scenarios.flatMap((scenario) => scenario.knownIssues ?? []),
    ...valuesOf(scenarios, auditNotes.knownIssue),
  ];
  const absent = [...new Set(scenarios.flatMap(({ absentIssues = [] }) => absentIssues))].filter(
    (id) => !shown.includes(id),
  );
  return absent.length === 0 ? [] : [`Known issues that no longer show in this build: ${absent.sort().join(', ')}.`];
}

function valuesOf(scenarios: readonly Audited[], kind: string): unknown[] {
  return scenarios.flatMap(({ observations }) =>
    observations.filter(({ what }) => what === kind).map(({ value }) => value),
  );
}

/** Lists the faults that the final restarts left out, with the reasons. */
function leftOutFaults(scenarios: readonly Pick<ScenarioResult, 'observations'>[]): string[] {
  const texts = scenarios.flatMap(({ observations }) => {
    const faults = observations.filter(isSkippedTriggerNote).map(({ value }) => String(value));
    const endings = observations.filter(({ what }) => what === auditNotes.skippedEnding).map(({ text }) => text);
    return Array.from(new Set(faults.concat(endings)));
  });
  const items = Array.from(Map.groupBy(texts.sort(), String), ([text, { length }]) =>
    scenarios.length === 1 ? text : `in ${countWithNoun(length, 'scenario')}, ${text}`,
  );
  return items.length === 0 ? [] : [`\nLeft out of the final audit:${listOf(items)}`];
}

const listOf = (items: readonly string[]) => `\n- ${items.join('\n- ')}\n`;

/**
 * Lists the titles of known issues. They are shown for a run of one scenario, because they mean more to a new user than
 * ids.
 */
function titlesOf(ids: readonly unknown[]): string {
  const titles = Array.from(new Set(ids), (id) => knownIssues().find((issue) => issue.id === id)?.title ?? String(id));
  return listOf(titles);
}
