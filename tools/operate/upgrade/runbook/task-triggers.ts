import { t } from '../../../base/text/language.ts';
import type { RollbackTaskTrigger } from '../../../lab/upgrade/script/rollback-task.ts';

/** Tells the operator when a task of the rollback is not needed. */
export function whenToSkipTaskText(trigger: RollbackTaskTrigger, master: string): string {
  return {
    'failed over': t`Skip this entry if mqadmin getSyncStateSet shows MasterEpoch 1: no failover has happened.`,
    'another is master': t`Skip this entry if ${master} is the master.`,
    'group recorded': t`Skip this entry if the group has never started in controller mode, or if no controller runs.`,
  }[trigger];
}
