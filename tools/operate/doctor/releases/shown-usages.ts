import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import type { ClusterUsageId } from '../../../model/known-issues/known-issue.ts';

/**
 * For each usage, a function that says whether the input shows it. A result of false means unknown, because no input
 * can rule a usage out.
 */
export const usageDetectors: Readonly<Record<ClusterUsageId, (deployment: Deployment) => boolean>> = {
  'typed-topics': (deployment) =>
    requiresMessageTypes(deployment) ||
    deployment.brokers.some(({ facts }) => facts.store?.hasTopicAttributes === true),
};

function requiresMessageTypes({ files, workloads }: Deployment): boolean {
  const proxies = files.filter(({ role }) => role === 'proxy');
  // Look at the raw lines instead of the effective values, because the release that reads the files may have no Proxy
  // yet.
  if (proxies.length > 0) return proxies.some((proxy) => !proxy.facts.pairs.some(turnsTypeCheckOff));
  return workloads.some(({ role }) => role === 'proxy') || files.some(embedsProxy);
}

const turnsTypeCheckOff = ({ key, value }: { readonly key: string; readonly value: string }) =>
  key === 'enableTopicMessageTypeCheck' && value.trim() === 'false';

const embedsProxy = ({ facts: { start, workload } }: ConfFile) =>
  start?.withProxy === true || workload?.command?.words.includes('--enable-proxy') === true;
