import type { FinalRestartTrigger } from '../../model/known-issues/known-issue.ts';
import type { Trial } from '../trial/trial.ts';
import { auditNotes } from '../run/notes.ts';

/**
 * Returns true if the audit's final restarts must avoid the trigger of a known issue. A true result is also noted in
 * the report, so call this function only just before the trigger would be used.
 */
export type TriggerAvoidanceCheck = (trigger: FinalRestartTrigger) => boolean;

const triggerTexts: Readonly<Record<FinalRestartTrigger, string>> = {
  'disconnected-master': 'the disconnection of a master',
  'writes-during-shutdown': 'writes while all servers stop',
  'timers-during-restart': 'timer messages that are due during a restart',
};

/** The scenario that has each trigger on every release. */
export const triggerScenarios: Readonly<Record<FinalRestartTrigger, string>> = {
  'disconnected-master': 'disconnected-master-elected-again',
  'writes-during-shutdown': 'all-servers-restart',
  'timers-during-restart': 'all-servers-restart',
};

export function noteSkippedTrigger(trial: Pick<Trial, 'observe'>, trigger: FinalRestartTrigger, reason: string): void {
  const what = `${triggerTexts[trigger]}, because ${reason}`;
  trial.observe(auditNotes.notChecked, what, `not checked in the final audit: ${what}`);
}

/** Whether an observation was recorded by `noteSkippedTrigger`, and so says that the final audit left out a fault. */
export function isSkippedTriggerNote({ what, value }: { readonly what: string; readonly value: unknown }): boolean {
  return what === auditNotes.notChecked && Object.values(triggerTexts).some((text) => String(value).startsWith(text));
}

export const knownLossReason = 'a known issue of this release loses messages then';

/** Whether an observation says that a fault was left out because it triggers a known loss. */
export function isAvoidedLossNote(note: Parameters<typeof isSkippedTriggerNote>[0]): boolean {
  return isSkippedTriggerNote(note) && String(note.value).includes(knownLossReason);
}
