import type { ConfFile } from '../../../model/deployment/conf-file.ts';

/**
 * Whether a broker's file belongs to a real deployment, rather than being a generic sample. It does if it names its
 * NameServers or its host.
 */
export function isDeployed(broker: ConfFile): boolean {
  return ['namesrvAddr', 'brokerIP1'].some((key) => broker.given(key) !== undefined) || broker.facts.host !== null;
}
