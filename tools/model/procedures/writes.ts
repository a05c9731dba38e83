// Whether a broker group accepts writes while one of its servers is stopped for a procedure.
import type { BrokerMode, StoppedServer } from './procedure.ts';

export interface WriteEffect {
  readonly modes: readonly BrokerMode[];
  readonly stopped: StoppedServer;
  /** `if-synchronous`: writes stop if the master must wait for a slave and has no other one. */
  readonly writesStop: 'yes' | 'until-election' | 'if-synchronous' | 'no';
  readonly text: string;
}

/**
 * The effect on writes of stopping each kind of server in each mode. procedures.apache.test.ts verifies each entry by
 * measurement.
 */
export const writeEffects: readonly WriteEffect[] = [
  {
    modes: ['fixed-roles'],
    stopped: 'master',
    writesStop: 'yes',
    text: 'Writes to the group stop while its master is stopped.',
  },
  {
    modes: ['controller', 'dledger'],
    stopped: 'master',
    writesStop: 'until-election',
    text: 'Writes to the group stop when its master stops, until a master is elected and has enough replicas in sync.',
  },
  {
    modes: ['fixed-roles'],
    stopped: 'slave',
    writesStop: 'if-synchronous',
    text: 'Writes fail until the slave has caught up again, if the master is a SYNC_MASTER (from 5.0.0 on, with inSyncReplicas=2) and has no other slave. Otherwise they continue.',
  },
  {
    modes: ['controller'],
    stopped: 'slave',
    writesStop: 'if-synchronous',
    text: 'Writes to the group stop until the slave is in sync again, if fewer than minInSyncReplicas replicas remain, as in a pair with minInSyncReplicas=2. Otherwise they continue.',
  },
  {
    modes: ['dledger'],
    stopped: 'slave',
    writesStop: 'no',
    text: 'Writes continue while a follower is stopped, as long as a majority of the group runs.',
  },
  {
    modes: ['controller'],
    stopped: 'controller',
    writesStop: 'no',
    text: 'Writes continue while a controller is stopped, but no group can fail over without a majority of the controllers.',
  },
];

export function writeEffectOf(mode: BrokerMode, stopped: StoppedServer): WriteEffect {
  return writeEffects.find((effect) => effect.stopped === stopped && effect.modes.includes(mode))!;
}
