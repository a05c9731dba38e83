import type { EndingTrigger } from '../../model/known-issues/known-issue.ts';

/**
 * Whether an ending must avoid the trigger of a known issue. Every true result is reported, so call it only just before
 * the trigger would be used.
 */
export type AvoidsTrigger = (trigger: EndingTrigger) => boolean;

export const triggerTexts: Readonly<Record<EndingTrigger, string>> = {
  'disconnected-master': 'the disconnection of a master',
  'writes-during-shutdown': 'writes while all servers stop',
  'timers-during-restart': 'timer messages that are due during a restart',
};
