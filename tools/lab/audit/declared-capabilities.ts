import type { WatchedGroup, WatchedServer } from '../assertions/group/watched-group.ts';
import { capabilities, type Capability } from '../targets/capabilities.ts';
import { auditNotes } from './notes.ts';

/** Whether a check that needs a capability of these servers can run. If not, the report says that it was skipped. */
export function canRunCapabilityCheck(
  { observe }: WatchedGroup,
  servers: readonly WatchedServer[],
  capability: Capability,
): boolean {
  if (servers.flatMap(({ targets }) => targets).every((target) => target.capabilities.includes(capability)))
    return true;
  observe(auditNotes.skipped, capability, `not checked: ${capabilities[capability]}`);
  return false;
}
