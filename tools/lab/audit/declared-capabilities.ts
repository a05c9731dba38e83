import type { PlannedServer } from '../cluster/plan-servers.ts';
import { capabilities, type Capability } from '../targets/capabilities.ts';
import type { Target } from '../targets/target.ts';
import type { Trial } from '../trial/trial.ts';
import { auditNotes } from './notes.ts';

/** Whether a check that needs a capability of these servers can run. If not, the report says that it was skipped. */
export function canCheck(trial: Trial, servers: readonly PlannedServer[], capability: Capability): boolean {
  if (targetsOf(trial, servers).every((target) => target.capabilities.includes(capability))) return true;
  trial.observe(auditNotes.skipped, capability, `not checked: ${capabilities[capability]}`);
  return false;
}

/** The planned target of each server, and the one that it runs until it is upgraded. */
export function targetsOf({ options }: Trial, servers: readonly PlannedServer[]): Target[] {
  const { beginsOn = null } = options;
  return servers.flatMap(({ target }) =>
    beginsOn !== null && target.release === 'new' ? [beginsOn, target] : [target],
  );
}
