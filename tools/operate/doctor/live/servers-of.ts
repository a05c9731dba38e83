import type { ServerSnapshot, Snapshot } from '../../../model/cluster/snapshot.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';

export function serversByRole({
  brokers,
  controllers,
  namesrvs,
}: Snapshot): Record<ConfFile['role'], readonly ServerSnapshot[]> {
  return { broker: brokers, controller: controllers, namesrv: namesrvs, proxy: [] };
}

export function serversMatchingFile(file: ConfFile, running: Snapshot): ServerSnapshot[] {
  const keys = {
    broker: ['brokerClusterName', 'brokerName', 'brokerIP1', 'listenPort'],
    controller: ['controllerDLegerSelfId', 'controllerDLegerPeers', 'jRaftServerId'],
    namesrv: ['listenPort', 'bindAddress', 'controllerDLegerSelfId'],
    proxy: [],
  }[file.role];
  const reported = keys.flatMap((key) => file.given(key) ?? []);
  return serversByRole(running)[file.role].filter(({ settings }) =>
    reported.every(({ key }) => settings?.get(key) === file.text(key).trim()),
  );
}
