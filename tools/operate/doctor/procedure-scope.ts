import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../model/deployment/deployment.ts';
import type { RepairScope } from '../../model/procedures/instructions.ts';
import type { BrokerMode } from '../../model/procedures/procedure.ts';

/**
 * Returns the mode and release of the servers that the file at `path` configures or, if there are none, of all brokers.
 */
export function repairScopeForPath(path: string, { brokers, controllers }: Deployment): RepairScope {
  const atPath = [...brokers, ...controllers].filter((file) => file.path === path);
  return commonRepairScope(atPath.length > 0 ? atPath : brokers);
}

/** The mode and the release that these servers have in common. An assumed release counts as unknown. */
export function commonRepairScope(files: readonly ConfFile[]): RepairScope {
  return {
    mode: shared(files.map(modeOf)),
    release: shared(files.map(({ facts, version }) => (facts.versionGiven ? version : null))),
  };
}

function modeOf(file: ConfFile): BrokerMode | null {
  if (file.role !== 'broker') return 'controller';
  const isDledger = file.flag('enableDLegerCommitLog');
  if (inControllerMode(file)) return isDledger ? null : 'controller';
  if (isDledger) return 'dledger';
  // If a script adds unknown settings to the file, it may enable another mode, so the mode is unknown.
  return file.facts.isPartial ? null : 'fixed-roles';
}

function shared<T>(values: readonly (T | null)[]): T | null {
  return new Set(values).size === 1 ? values[0]! : null;
}
