import type { Deployment } from '../../model/deployment/deployment.ts';
import { throwIfAnyUnparsable } from '../../model/deployment/read/damaged-files.ts';
import { isProxySetting } from '../settings/proxy-settings.ts';
import type { Topology } from '../settings/topology.ts';
import { assertKeyResolved } from './scenario-copy.ts';

export interface ProxyConfiguration {
  readonly proxy: NonNullable<Topology['proxy']>;
  readonly omitted: readonly string[];
  readonly notes: readonly string[];
}

/** Matches the Proxy keys whose values the lab always assigns itself. */
const assigned = /Port$|Addr$|Name$|^proxyMode$/;

/** The Proxy that a user's files configure or start. Null if there is none. */
export function readProxy({ files, workloads }: Deployment): ProxyConfiguration | null {
  const [file, second] = files.filter(({ role }) => role === 'proxy');
  if (file !== undefined) throwIfAnyUnparsable([file.facts]);
  const isEmbedded =
    files.some(({ facts }) => facts.start?.withProxy) ||
    workloads.some(({ command }) => command?.words.some((word) => word.includes('--enable-proxy')));
  if (file === undefined && !isEmbedded && workloads.every(({ role }) => role !== 'proxy')) return null;
  const keys = (file?.facts.pairs ?? [])
    .map(({ key }) => key)
    .filter((key) => file!.keys.has(key) && !assigned.test(key));
  const kept = keys.filter(isProxySetting);
  for (const key of kept) assertKeyResolved(file!, key);
  const isLocal = isEmbedded || file?.text('proxyMode').toLowerCase() === 'local';
  return {
    proxy: { config: Object.fromEntries(kept.map((key) => [key, file!.text(key)])) },
    omitted: keys.filter((key) => !kept.includes(key)),
    notes: [
      ...(second === undefined ? [] : [`One Proxy is run, with the settings of ${file!.path}.`]),
      ...(isLocal
        ? [
            'Your Proxy runs inside a broker, and fails with it. The lab runs it as a separate process that does not fail, so your gRPC clients can fare worse.',
          ]
        : []),
    ],
  };
}
