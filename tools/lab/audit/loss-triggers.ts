import type { EndingTrigger } from '../../model/known-issues/known-issue.ts';

/**
 * Whether an ending must avoid the trigger of a known issue. A true result is also noted in the report, so call this
 * only when the ending is about to use the trigger.
 */
export type AvoidsTrigger = (trigger: EndingTrigger) => boolean;

export const triggerTexts: Readonly<Record<EndingTrigger, string>> = {
  'disconnected-master': 'the disconnection of a master',
  'writes-during-shutdown': 'writes while all servers stop',
  'timers-during-restart': 'timer messages that are due during a restart',
};
