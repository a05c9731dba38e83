import { createHash } from 'node:crypto';
import type { ScriptStep } from './script-step.ts';

/**
 * Returns a digest of what a plan's verbs do on one cluster. A scenario's own hash is not enough: it covers only the
 * plan's file, and so misses the default conditions and rollbacks of the verbs.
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
