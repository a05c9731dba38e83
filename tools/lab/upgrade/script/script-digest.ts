import { createHash } from 'node:crypto';
import type { ScriptStep } from './script-step.ts';

/**
 * Identifies what a plan's verbs do on one cluster. A scenario's hash covers only the plan's file, and so misses the
 * conditions and rollbacks that a verb has by default.
 */
export function digestOfScript(script: readonly ScriptStep[]): string {
  const steps = script.map(({ action, members, before, after, rollback }) => ({
    verb: action.verb,
    servers: members.length,
    before,
    after,
    undo: rollback?.action.verb,
    afterUndo: rollback?.after,
  }));
  return createHash('sha256').update(JSON.stringify(steps)).digest('hex').slice(0, 8);
}
