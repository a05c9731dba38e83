import type { EndingTrigger } from '../../model/known-issues/known-issue.ts';

/** Whether an ending must leave a trigger out. Ask only where it would otherwise be used, because a yes is reported. */
export type AvoidsTrigger = (trigger: EndingTrigger) => boolean;

export const triggerTexts: Readonly<Record<EndingTrigger, string>> = {
  'disconnected-master': 'the disconnection of a master',
  'writes-during-shutdown': 'writes while all servers stop',
  'timers-during-restart': 'timer messages that are due during a restart',
};
