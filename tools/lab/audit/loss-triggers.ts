import type { EndingTrigger } from '../../model/known-issues/known-issue.ts';
import type { Trial } from '../trial/trial.ts';
import { auditNotes } from './notes.ts';

/**
 * Whether an ending must avoid the trigger of a known issue. A true result is also noted in the report, so call this
 * only when the ending is about to use the trigger.
 */
export type AvoidsTrigger = (trigger: EndingTrigger) => boolean;

const triggerTexts: Readonly<Record<EndingTrigger, string>> = {
  'disconnected-master': 'the disconnection of a master',
  'writes-during-shutdown': 'writes while all servers stop',
  'timers-during-restart': 'timer messages that are due during a restart',
};

export function noteLeftOut(trial: Pick<Trial, 'observe'>, trigger: EndingTrigger, reason: string): void {
  const what = `${triggerTexts[trigger]}, because ${reason}`;
  trial.observe(auditNotes.notChecked, what, `not checked in the final audit: ${what}`);
}

/** Whether an observation comes from `noteLeftOut`. */
export function isLeftOutFault({ what, value }: { readonly what: string; readonly value: unknown }): boolean {
  return what === auditNotes.notChecked && Object.values(triggerTexts).some((text) => String(value).startsWith(text));
}

export const knownLossReason = 'a known issue of this release loses messages then';

/** Whether an observation says that a fault was left out because it triggers a known loss. */
export function isAvoidedLoss(note: Parameters<typeof isLeftOutFault>[0]): boolean {
  return isLeftOutFault(note) && String(note.value).includes(knownLossReason);
}
