// Advice for groups without controllers: those with fixed roles, and DLedger groups.
import { isSettingTrue } from '../../base/input/settings-file.ts';
import { countWithNoun } from '../../base/text/units.ts';
import type { ClientKind } from '../../lab/judge/invariants/client-kinds.ts';
import { acknowledgesAlone } from '../../lab/settings/fixed-roles.ts';
import type { FailureCase } from './cases.ts';
import { type ClientCell, isClientDisrupted } from './client-cells.ts';
import { markAdviceFromSource, markAdviceAsProved } from '../../model/known-issues/advice-basis.ts';

export function hasNoControllerMode({ roles }: FailureCase): boolean {
  return roles !== 'elected';
}

/**
 * Returns explanations of why writes stop for as long as the failure lasts. Empty if the group's replication mode does
 * not explain that.
 */
export function classicWriteCauses({
  roles,
  release,
  group,
  hasMaster,
  kind,
  failed,
  rest,
  settings,
}: FailureCase): string[] {
  if (roles === 'dledger') {
    const members = countWithNoun(failed.replicas + rest.replicas, 'member');
    return rest.replicas > failed.replicas
      ? []
      : [
          `DLedger needs a majority, and ${group} has ${rest.replicas} of ${members} left. Spread three or more members so that fewer than half fail together.`,
        ];
  }
  if (hasMaster && kind !== 'isolated')
    return [
      `With fixed roles, no slave takes over the writes of ${group}. Only topics that have queues in another group can be written. Controller mode elects a new master.`,
    ];
  if (failed.replicas === 0 || acknowledgesAlone(settings, release)) return [];
  const remedy =
    release === 'old'
      ? 'Add a second slave.'
      : markAdviceFromSource(
          'Add a slave, or accept fewer copies with enableSlaveActingMaster, enableAutoInSyncReplicas and minInSyncReplicas = 1.',
        );
  return [
    `A SYNC_MASTER that lacks a slave to wait for answers with SLAVE_NOT_AVAILABLE or FLUSH_SLAVE_TIMEOUT, which the stock producer returns without an exception. ${remedy}`,
  ];
}

export function classicPauseCause({ roles }: FailureCase): string {
  return roles === 'dledger'
    ? 'Sends wait until the DLedger group has a leader that has registered with the NameServers.'
    : 'Sends wait until the master notices that the slave is gone.';
}

export function classicLossCause({ release }: FailureCase): string {
  const cause = 'Your settings allow this loss: the master acknowledges before a slave has a message.';
  if (release === 'old') return `${cause} ${markAdviceFromSource('Set brokerRole = SYNC_MASTER.')}`;
  const waiting = markAdviceAsProved(
    ['sync-master', 'two-copies'],
    'Set brokerRole = SYNC_MASTER and inSyncReplicas = 2.',
  );
  const counting = markAdviceFromSource(
    'With enableSlaveActingMaster, also set totalReplicas to the number of replicas.',
  );
  return `${cause} ${waiting} ${counting}`;
}

/** Returns explanations for the consumers that were seen to stop while a master with a fixed role was down. */
export function consumerOutageCauses(
  { roles, release, hasMaster, survivors: { broker, namesrv } = {} }: FailureCase,
  cells: readonly ClientCell[],
): string[] {
  if (roles !== 'fixed' || !hasMaster || broker === undefined) return [];
  const ifHarmed = (kinds: readonly ClientKind[], text: string) =>
    cells.some((cell) => kinds.includes(cell.kind) && isClientDisrupted(cell)) ? [text] : [];
  const reading =
    release === 'old' || isSettingTrue(broker.slaveReadEnable)
      ? []
      : ifHarmed(['pull'], markAdviceFromSource('A slave serves no messages without slaveReadEnable = true.'));
  if (isSettingTrue(broker.enableSlaveActingMaster))
    return reading.concat(
      isSettingTrue(namesrv?.supportActingMaster)
        ? ifHarmed(
            ['timer', 'pop', 'grpc-consumer'],
            markAdviceFromSource(
              'An acting master stores nothing itself. For timer messages and POP acknowledgements, it needs enableRemoteEscape = true and the master of another group. Without them, POP messages are delivered again, and due timer messages can be dropped.',
            ),
          )
        : [
            markAdviceFromSource(
              'Clients find an acting master only with supportActingMaster = true on the NameServers. Set it, or add their file if they have it.',
            ),
          ],
    );
  const acting =
    release === 'old'
      ? ''
      : ' A slave stands in with enableSlaveActingMaster on the brokers and supportActingMaster on the NameServers.';
  return [
    ...reading,
    ...ifHarmed(
      ['ordered'],
      `An ordered consumer locks its queues on the master, and stops when a lock is 30 s old.${acting}`,
    ),
    ...ifHarmed(['timer', 'pop'], 'Only a master delivers timer messages and serves POP consumers.'),
    ...ifHarmed(['grpc-consumer', 'proxied'], 'The Proxy passes the requests of consumers only to a master.'),
  ];
}
