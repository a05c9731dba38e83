// Finds `inSyncReplicas` settings that have no effect. From 5.0.0 on, only the classic commit log reads the key, and
// only on a SYNC_MASTER without duplicationEnable. In controller mode, every master is a SYNC_MASTER. 4.x has no such
// key, which rule D6 reports.
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { ConfiguredGroup } from '../../../../model/deployment/deployment.ts';
import { isFixedMaster, isFixedSlave } from '../../../../model/deployment/fixed-roles.ts';
import { type Diagnostic, diagnosticAt } from '../../rule.ts';

const key = 'inSyncReplicas';

export function ineffectiveInSyncReplicasDiagnostics({ replicas }: ConfiguredGroup): Diagnostic[] {
  const master = replicas.find(isFixedMaster);
  return replicas
    .filter((broker) => broker.keys.has(key) && broker.number(key) > 1)
    .flatMap((broker) => ineffectiveCount(broker, isFixedSlave(broker) ? master : broker));
}

/**
 * Reports one broker's `inSyncReplicas` if it has no effect.
 * @param master the master's file, which determines whether sends wait for slaves; undefined if it was not given
 */
function ineffectiveCount(broker: ConfFile, master: ConfFile | undefined): Diagnostic[] {
  const found = (name: string, reason: string) => [
    diagnosticAt(name, broker, key, `${key} = ${broker.number(key)} ${reason}`),
  ];
  if (master === undefined) return [];
  if (master.flag('enableDLegerCommitLog')) return found('acks-dledger', 'in DLedger mode');
  if (master.flag('duplicationEnable')) return found('acks-duplication', 'with duplicationEnable');
  if (!isFixedMaster(master) || master.text('brokerRole') === 'SYNC_MASTER') return [];
  const role = master.given('brokerRole') === undefined ? 'an ASYNC_MASTER by default' : 'an ASYNC_MASTER';
  return found('acks-async', `has no effect, because the master is ${role}`);
}
