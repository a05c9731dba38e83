import { findClosestWord } from '../../reference-impl/config/nearest.ts';
import type { PlannedServer } from '../lab/cluster/plan-servers.ts';
import { SetupError } from '../base/errors.ts';
import { roles } from '../lab/settings/role.ts';

/**
 * Returns the name of the broker group `brokerName` or, if that is null, of the cluster's only group. Throws
 * `SetupError` if there is no such group, or if the choice is ambiguous.
 */
export function resolveGroupName(servers: readonly PlannedServer[], brokerName: string | null): string {
  const groups = [...new Set(servers.flatMap(({ member }) => member?.group.group ?? []))];
  if (groups.length === 0) throw new SetupError('This cluster has no broker.');
  if (brokerName === null && groups.length === 1) return groups[0]!;
  if (brokerName !== null && groups.includes(brokerName)) return brokerName;
  const all = `This cluster has the broker groups ${groups.join(', ')}`;
  throw new SetupError(brokerName === null ? `${all}: specify one.` : `${all}, but not ${brokerName}.`);
}

export function findServersByNameOrRole(servers: readonly PlannedServer[], name: string): PlannedServer[] {
  const found = servers.filter((server) => server.name === name || server.role === name);
  if (found.length > 0) return found;
  const names = servers.map((server) => server.name);
  const near = findClosestWord(name, [...names, ...roles, 'master']);
  const hint = near === undefined ? '' : ` Did you mean ${near}?`;
  throw new SetupError(`This cluster has no server "${name}": it has ${names.join(', ')}.${hint}`);
}
