import type { ConfFile } from '../../../model/deployment/conf-file.ts';

/** Whether several containers read the file, and each derives its `brokerName` from its own, distinct host name. */
export function areReplicasNamedByHost(broker: ConfFile): boolean {
  const { workload } = broker.facts;
  if (!workload || workload.kind === 'operator' || workload.replicas < 2 || workload.isCountUnknown) return false;
  if (workload.hasFixedHostName || (workload.docker !== undefined && workload.onHostNetwork)) return false;
  const name = broker.given('brokerName')?.value;
  if (name === undefined) return true;
  return broker.isUnresolved('brokerName') && /^[\w.-]*\$(HOSTNAME|\{HOSTNAME\}|\(hostname\))$/.test(name.trim());
}
