import type { Settings } from '../../base/input/settings-file.ts';
import { maskedSettingValue } from '../../base/secrets.ts';
import { listText } from '../../base/text/list.ts';
import type { UserCluster } from '../../lab/user-cluster/read-cluster.ts';

/** Replaces each secret of a topology by a placeholder, because the topology is written into the run's folder. */
export function maskClusterSecrets({ topology, notes }: UserCluster): UserCluster {
  const replaced = new Set<string>();
  const maskedValue = (key: string, value: Settings[string]) => {
    const safe = typeof value === 'boolean' ? value : maskedSettingValue(key, String(value));
    if (String(safe) === String(value)) return value;
    replaced.add(key);
    return safe;
  };
  const masked = (config: Settings): Settings =>
    Object.fromEntries(Object.entries(config).map(([key, value]) => [key, maskedValue(key, value)]));
  const safe = {
    ...topology,
    namesrvs: topology.namesrvs.map((node) => ({ ...node, config: masked(node.config) })),
    controllers: topology.controllers.map((node) => ({ ...node, config: masked(node.config) })),
    brokers: topology.brokers.map((group) => ({
      ...group,
      config: masked(group.config),
      ...(group.configs && { configs: group.configs.map(masked) }),
    })),
  };
  const note = `The servers ran with placeholders for the secrets in ${listText([...replaced])}.`;
  return { topology: safe, notes: replaced.size === 0 ? notes : [...notes, note] };
}
