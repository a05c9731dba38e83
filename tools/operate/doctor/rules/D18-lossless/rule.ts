import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { isFixedMaster, isFixedSlave, slavesWithoutMaster } from '../../../../model/deployment/fixed-roles.ts';
import { parseEndpoint, isLoopback, normalizedHost } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { markAdviceFromSource, markAdviceAsProved } from '../../../../model/known-issues/advice-basis.ts';

const allAck = 'allAckInSyncStateSet';

function acknowledged(broker: ConfFile, deployment: Deployment) {
  if (broker.flag(allAck)) {
    const isSafe = broker.number('minInSyncReplicas') > 1 || broker.text('flushDiskType') === 'SYNC_FLUSH';
    const host = deployment.hostOf(broker);
    if (isSafe || host === null || isLoopback(host)) return [];
    return [diagnosticAt('memory', broker, allAck, `${allAck} with minInSyncReplicas 1 and ASYNC_FLUSH`)];
  }
  if (broker.number('inSyncReplicas') > 1) return [];
  // Check for an explicit allAckInSyncStateSet before looking at brokerRole, because a broker that saves its
  // configuration also writes its current role.
  if (broker.given(allAck) !== undefined) return [diagnosticAt('chosen', broker, allAck, `${allAck} = false`)];
  if (broker.text('brokerRole') === 'SYNC_MASTER') {
    return [
      diagnosticAt(
        'sync-master',
        broker,
        'brokerRole',
        `brokerRole = SYNC_MASTER in controller mode, without ${allAck}`,
      ),
    ];
  }
  return [diagnosticAt('default', broker, 'enableControllerMode', `${allAck} is not set and defaults to false`)];
}

/** Evidence about whether a master has slaves whose files were not given. */
interface SlaveEvidence {
  /** Whether the files are presumably complete: they cover several machines, or everything runs on one. */
  hasAllFilesOf(master: ConfFile): boolean;
  readonly hasLostSlaves: boolean;
  /** True if the settings come from running servers. */
  readonly isLive: boolean;
}

function slaveEvidenceOf(deployment: Deployment): SlaveEvidence {
  const machines = new Set(deployment.brokers.map((broker) => deployment.hostOf(broker)));
  const isHere = (master: ConfFile, address: string) => {
    const host = normalizedHost(parseEndpoint(address)?.host ?? '');
    return isLoopback(host) || host === deployment.hostOf(master);
  };
  return {
    hasAllFilesOf: (master) =>
      deployment.running !== null ||
      machines.size > 1 ||
      splitAddresses(master.text('namesrvAddr')).every((address) => isHere(master, address)),
    isLive: deployment.running !== null,
    hasLostSlaves: slavesWithoutMaster(deployment.groups).length > 0,
  };
}

/**
 * Checks the masters with brokerRole SYNC_MASTER. In 4.9, such a master waits for a slave. In 5.x, it waits for
 * inSyncReplicas replicas, which by default means only itself.
 */
function syncMasters({ replicas }: ConfiguredGroup, known: SlaveEvidence): Diagnostic[] {
  const slaves = replicas.filter(isFixedSlave).length;
  const masters = replicas.filter((broker) => isFixedMaster(broker) && broker.text('brokerRole') === 'SYNC_MASTER');
  return masters.flatMap((master) => {
    const hasAllFiles = known.hasAllFilesOf(master);
    const count = master.release === 'old' ? 2 : master.number('inSyncReplicas');
    if (count > 1) return slaves + 1 < count && hasAllFiles ? [waitsInVain(master, count, slaves, known)] : [];
    if (slaves === 0 && hasAllFiles && !known.hasLostSlaves) return [];
    const diagnostic = diagnosticAt(
      'waits-for-nobody',
      master,
      'brokerRole',
      `SYNC_MASTER with inSyncReplicas ${count}`,
    );
    const remedy = markAdviceAsProved(
      ['two-copies'],
      'Set inSyncReplicas = 2 on master and slave. While the slave is down, messages are then stored, but sends return FLUSH_SLAVE_TIMEOUT.',
    );
    return [slaves === 0 ? diagnostic : { ...diagnostic, remedy }];
  });
}

function waitsInVain(master: ConfFile, count: number, slaves: number, { isLive }: SlaveEvidence): Diagnostic {
  const found = slaves === 0 ? 'no slave' : `${slaves} ${slaves === 1 ? 'slave' : 'slaves'}`;
  const rest = `but ${isLive ? 'the NameServers list' : 'the files define'} ${found} for ${master.text('brokerName')}`;
  const [key, wanted] =
    master.release === 'old' ? ['brokerRole', ''] : ['inSyncReplicas', ` with inSyncReplicas ${count}`];
  const diagnostic = diagnosticAt('waits-in-vain', master, key, `SYNC_MASTER${wanted}, ${rest}`);
  const remedy =
    'Start the slaves that it waits for. ASYNC_MASTER would also stop the errors, but no longer guarantees the second copy of each message.';
  return isLive ? { ...diagnostic, remedy } : diagnostic;
}

function group({ replicas }: ConfiguredGroup, deployment: Deployment) {
  const full = replicas.filter((broker) => inControllerMode(broker) && !broker.flag('asyncLearner'));
  const waiting = full.find((broker) => broker.flag(allAck));
  const others = waiting === undefined ? [] : full.filter((broker) => !broker.flag(allAck));
  if (others.length === 0) return full.flatMap((broker) => acknowledged(broker, deployment));
  return others.map((broker) =>
    diagnosticAt(
      'differs',
      broker,
      broker.given(allAck) ? allAck : 'enableControllerMode',
      `${allAck} is false here, but true in ${waiting!.path}`,
    ),
  );
}

function unclean({ controllers, controllerModeBrokers }: Deployment) {
  const waiting = controllerModeBrokers.find((broker) => broker.flag(allAck));
  const key = 'enableElectUncleanMaster';
  return controllers
    .filter((file) => file.flag(key))
    .map((file) =>
      waiting === undefined
        ? diagnosticAt('unclean', file, key, `${key} = true`)
        : diagnosticAt('unclean-lossless', file, key, `${key} = true, although ${allAck} = true in ${waiting.path}`),
    );
}

export const rule: Rule = {
  title: 'Acknowledged messages survive a failover',
  cases: {
    default: {
      severity: 'warning',
      harm: 'advice',
      finds: 'controller mode with the default acknowledgement: allAckInSyncStateSet false, inSyncReplicas 1',
      losesData: true,
      consequence:
        'The master acknowledges messages before a slave has them. A failover loses those that were not replicated yet.',
      remedy: markAdviceAsProved(
        ['all-ack'],
        'Set allAckInSyncStateSet = true on every replica, or set it to false explicitly to accept the loss.',
      ),
      requirement: 'CTL-BRK-13',
      proof: { scenario: 'default-settings-loss' },
    },
    chosen: {
      severity: 'note',
      harm: 'advice',
      finds: 'allAckInSyncStateSet set to false',
      consequence: 'A failover loses acknowledged messages that were not replicated yet.',
      remedy: 'No action is needed if that is intended.',
      requirement: 'CTL-BRK-13',
      proof: { scenario: 'default-settings-loss' },
    },
    'sync-master': {
      severity: 'error',
      finds: 'SYNC_MASTER in controller mode without allAckInSyncStateSet',
      losesData: true,
      consequence:
        'The master does not wait for a slave, so a failover can lose acknowledged messages. With fixed roles, SYNC_MASTER prevented that.',
      remedy: markAdviceAsProved(['all-ack'], 'Set allAckInSyncStateSet = true.'),
      requirement: 'CTL-BRK-13',
      proof: { scenario: 'default-settings-loss' },
    },
    'waits-for-nobody': {
      severity: 'error',
      finds: 'a fixed-role SYNC_MASTER with inSyncReplicas 1, the default from 5.0 on',
      losesData: true,
      consequence:
        'The master acknowledges messages before a slave has them, whereas 4.9 waits for a slave. If the master is lost, so are the messages that were not replicated yet.',
      remedy:
        'Check first that a slave with the same brokerName and brokerClusterName replicates from this master. Only then raise inSyncReplicas: a master that waits for a missing slave fails every send.',
      requirement: 'CTL-PAR-01',
      proof: { scenario: 'fixed-master-loses-slave' },
    },
    'waits-in-vain': {
      severity: 'error',
      finds: 'a fixed-role SYNC_MASTER that waits for more slaves than it has',
      consequence:
        'Every message is stored, but every send returns FLUSH_SLAVE_TIMEOUT (SLAVE_NOT_AVAILABLE in 4.9), which applications treat as a failure.',
      remedy: markAdviceFromSource(
        'Set brokerRole = ASYNC_MASTER while it has no slave, or start the slaves that it waits for (and pass their files to the doctor).',
      ),
      requirement: 'CTL-PAR-01',
      proof: { scenario: 'fixed-master-loses-slave' },
    },
    differs: {
      severity: 'error',
      finds: 'replicas of one group with and without allAckInSyncStateSet',
      losesData: true,
      consequence: 'After a failover to the other replica, acknowledged messages can be lost.',
      remedy: markAdviceAsProved(['all-ack'], 'Set allAckInSyncStateSet = true on every replica.'),
      requirement: 'CTL-BRK-14',
      proof: { scenario: 'default-settings-loss' },
    },
    memory: {
      severity: 'warning',
      finds: 'allAckInSyncStateSet with minInSyncReplicas 1 and ASYNC_FLUSH, not on loopback',
      losesData: true,
      consequence:
        'A master without an in-sync slave acknowledges messages that are only in its memory, so a power failure loses them.',
      remedy: markAdviceAsProved(
        ['sync-flush'],
        'Set flushDiskType = SYNC_FLUSH. Every send then waits for the disk, which lowers throughput.',
      ),
      requirement: 'CTL-PAR-10',
      proof: 'CTL-RIP-03 shows that a master without slaves acknowledges messages',
    },
    'unclean-lossless': {
      severity: 'error',
      harm: 'data',
      finds: 'allAckInSyncStateSet with enableElectUncleanMaster',
      consequence:
        'A replica that is not in sync may be elected. The other replicas then delete every acknowledged message that it does not have.',
      remedy: 'Remove enableElectUncleanMaster.',
      requirement: 'CTL-PAR-10',
      proof: { scenario: 'unclean-election' },
    },
    unclean: {
      severity: 'warning',
      harm: 'data',
      finds: 'enableElectUncleanMaster',
      consequence: 'A replica that lags behind may be elected, and the messages that it does not have are lost.',
      remedy: 'Remove it. If no in-sync replica is left, enable it for one election with updateControllerConfig.',
      requirement: 'CTL-CFG-08',
      proof: { scenario: 'unclean-election' },
    },
  },
  check: (deployment) => {
    const known = slaveEvidenceOf(deployment);
    return [
      ...deployment.groups.flatMap((replicas) => group(replicas, deployment)),
      ...deployment.groups.flatMap((replicas) => syncMasters(replicas, known)),
      ...unclean(deployment),
    ];
  },
};
