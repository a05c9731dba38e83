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
 * Returns the targets that actually run in a cell. For example, a cell with only old servers is the same for every new
 * target.
 * @param named returns the name of the target for a role and release
 */
export function cellParticipants(
  { nameservers, broker }: Pick<DocumentedCell, 'nameservers' | 'broker'>,
  named: (role: Role, release: Release | 'guest') => string,
): CellParticipant[] {
  const topology = readTopology(`nameservers/${nameservers}`, `brokers/${broker}`);
  const server = (role: Role, release: Release, isGuest: boolean): CellParticipant => ({
    role,
    target: named(role, isGuest ? 'guest' : release),
  });
  return [
    ...topology.namesrvs.flatMap(({ release, controller, guest }): CellParticipant[] => {
      const namesrv = server('namesrv', release, guest);
      // An embedded controller has the NameServer's target.
      return controller ? [namesrv, { role: 'controller', target: namesrv.target }] : [namesrv];
    }),
    ...topology.controllers.map(({ guest }) => server('controller', 'new', guest)),
    ...topology.brokers.flatMap(({ release, replicas, guests }) =>
      Array.from({ length: replicas }, (_, i) => server('broker', release, guests.includes(i))),
    ),
  ];
}
