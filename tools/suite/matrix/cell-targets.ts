import type { Targets } from '../../lab/targets/targets.ts';
import type { Release } from '../../../reference-impl/base/release.ts';
import type { Role } from '../../lab/settings/role.ts';
import { readTopology } from '../../lab/settings/topology.ts';
import type { DocumentedCell } from '../report/compatibility.ts';

export interface CellParticipant {
  readonly role: Role | 'client';
  /** The name of the target or of the stock client. */
  readonly target: string;
}

/**
 * The targets that actually run in a cell. For example, a cell with only old servers is the same for every new target.
 * @param client the stock client, or null
 */
export function participantsOf(
  { nameservers, broker }: DocumentedCell,
  targets: Targets,
  client: string | null,
): CellParticipant[] {
  const topology = readTopology(`nameservers/${nameservers}`, `brokers/${broker}`);
  const named = (role: Role, release: Release) => targets.of(role, release).name;
  return [
    ...topology.namesrvs.flatMap(({ release, controller }): CellParticipant[] => {
      const target = named('namesrv', release);
      // An embedded controller has the NameServer's target.
      return [{ role: 'namesrv', target }, ...(controller ? [{ role: 'controller' as const, target }] : [])];
    }),
    ...topology.controllers.map((): CellParticipant => ({ role: 'controller', target: named('controller', 'new') })),
    ...topology.brokers.map(({ release }): CellParticipant => ({ role: 'broker', target: named('broker', release) })),
    ...(client === null ? [] : [{ role: 'client' as const, target: client }]),
  ];
}
