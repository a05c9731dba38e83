import { splitCommaList, isJRaft, memberAddresses } from '../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../model/deployment/deployment.ts';
import { parseEndpoint, isIpAddress, isLoopback, normalizedAddress } from '../../../model/deployment/host.ts';

/** A broker's `controllerAddr`, compared with the controllers in the given files. */
export interface ConfiguredControllerList {
  /** The entries as RocketMQ splits them: at semicolons, keeping spaces. */
  readonly items: readonly string[];
  /** The addresses that the broker should list; empty if no file describes its controllers. */
  readonly wanted: readonly string[];
  /** True if the list is a single DNS name that is meant to resolve to all controllers. */
  readonly isDomain: boolean;
  /** Raft addresses of jRaft controllers, which brokers must not use. */
  readonly raftOnly: readonly string[];
}

export function analyzeControllerList(broker: ConfFile, deployment: Deployment): ConfiguredControllerList {
  const text = broker.text('controllerAddr');
  const items = text === '' ? [] : text.split(';').filter((item) => item.trim() !== '');
  const group = groupOf(items, deployment.controllerGroups);
  const wanted = [...new Set(group.flatMap(memberAddresses).map(normalizedAddress))];
  const raftOnly = group
    .filter(isJRaft)
    .flatMap((file) => splitCommaList(file.text('jRaftInitConf')).map(normalizedAddress));
  const only = items.length === 1 && !text.includes(',') ? items[0]! : '';
  const host = (parseEndpoint(only)?.host ?? only).trim();
  const isName = host !== '' && !isIpAddress(host) && !isLoopback(host);
  return {
    items,
    wanted,
    isDomain: isName && wanted.length > 1 && !wanted.includes(normalizedAddress(only)),
    raftOnly,
  };
}

/** The controllers that the entries name, or else the only controller group. */
function groupOf(items: readonly string[], groups: readonly (readonly ConfFile[])[]): readonly ConfFile[] {
  const listed = new Set(items.map(normalizedAddress));
  const named = groups.filter((files) =>
    files.flatMap(memberAddresses).some((item) => listed.has(normalizedAddress(item))),
  );
  if (named.length > 0) return named.flat();
  return groups.length === 1 ? groups[0]! : [];
}
