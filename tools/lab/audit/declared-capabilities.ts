import { capabilities, type Capability } from '../targets/capabilities.ts';
import type { ClusterServer } from '../cluster/cluster-server.ts';
import type { Trial } from '../trial/trial.ts';
import { auditNotes } from '../run/notes.ts';

/** Whether a check that needs a capability of these servers can run. If not, the report says that it was skipped. */
export function canRunCapabilityCheck(
  { observe }: Trial,
  servers: readonly ClusterServer[],
  capability: Capability,
): boolean {
  if (servers.flatMap(({ targets }) => targets).every((target) => target.capabilities.includes(capability)))
    return true;
  observe(auditNotes.skipped, capability, `not checked: ${capabilities[capability]}`);
  return false;
}
