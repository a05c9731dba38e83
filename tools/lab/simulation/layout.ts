// The servers of a simulated cluster, and their configuration files.
import type { Settings } from '../../base/input/settings-file.ts';
import { everyHour } from '../assertions/replication/log-expiry.ts';
import type { Role } from '../settings/role.ts';

export const groupName = 'broker-a';
export const clusterName = 'DefaultCluster';

export interface Layout {
  readonly roles: 'elected' | 'fixed' | 'dledger';
  readonly replicas: number;
  readonly controllers: number | 'embedded';
  /** The last replica has `asyncLearner`. */
  readonly hasLearner?: boolean;
}

export interface SimulatedServer {
  readonly name: string;
  readonly role: Role;
  readonly main: string;
  readonly port: number;
  /** A broker's port for replication, or that of a controller, which may be embedded. */
  readonly peerPort?: number;
  readonly settings: Settings;
}

export const addressAt = (port: number): string => `127.0.0.1:${port}`;

const mainClasses: Readonly<Record<Role, string>> = {
  namesrv: 'org.apache.rocketmq.namesrv.NamesrvStartup',
  controller: 'org.apache.rocketmq.controller.ControllerStartup',
  broker: 'org.apache.rocketmq.broker.BrokerStartup',
};
const ports = { namesrv: 9876, controller: 9878, broker: 10_911, apart: 10 };

/** Small files roll over and expire within minutes, and make starts and power losses cheap. They override a user's settings. */
export const simulatedSizes = {
  mappedFileSizeCommitLog: '131072',
  mappedFileSizeConsumeQueue: '2000',
  mappedFileSizeTimerLog: '65536',
  maxHashSlotNum: '64',
  maxIndexNum: '4000',
  maxMessageSize: '196608',
  deleteWhen: everyHour,
  cleanResourceInterval: '2000',
  // On a full disk, a broker would otherwise delete messages that have not expired.
  cleanFileForciblyEnable: 'false',
};

/** Paths are relative to the simulator's folder, so that they are the same in every run. */
export function planServers(layout: Layout, keys: Readonly<Record<Role, Settings>>): SimulatedServer[] {
  const isEmbedded = layout.controllers === 'embedded';
  const controllerPorts = series(ports.controller, isEmbedded ? 1 : layout.controllers);
  const brokerPorts = series(ports.broker, layout.replicas);
  const server = (
    role: Role,
    i: number,
    port: number,
    peerPort: number | undefined,
    own: (name: string) => Settings,
  ) => {
    const name = `${role === 'broker' ? groupName : role}-${i}`;
    return { name, role, main: mainClasses[role], port, peerPort, settings: { ...keys[role], ...own(name) } };
  };
  const ofController = (name: string, i: number) => ({
    ...keys.controller,
    controllerDLegerGroup: 'controllers',
    controllerDLegerSelfId: `n${i}`,
    controllerDLegerPeers: peersAt(controllerPorts),
    controllerStorePath: `${name}/store`,
    mappedFileSize: 65_536,
  });
  const ofRoles = (i: number): Settings =>
    ({
      elected: {
        enableControllerMode: true,
        controllerAddr: controllerPorts.map(addressAt).join(';'),
        brokerId: -1,
        brokerRole: 'SLAVE',
      },
      fixed: { brokerId: i, brokerRole: i === 0 ? (keys.broker.brokerRole ?? 'SYNC_MASTER') : 'SLAVE' },
      dledger: {
        enableDLegerCommitLog: true,
        dLegerGroup: groupName,
        dLegerSelfId: `n${i}`,
        dLegerPeers: peersAt(brokerPorts.map((port) => port + 1)),
      },
    })[layout.roles];
  return [
    server('namesrv', 0, ports.namesrv, isEmbedded ? ports.controller : undefined, (name) => ({
      kvConfigPath: `${name}/kvConfig.json`,
      ...(isEmbedded && { enableControllerInNamesrv: true, ...ofController(name, 0) }),
    })),
    ...(isEmbedded ? [] : controllerPorts).map((port, i) =>
      server('controller', i, port, port, (name) => ofController(name, i)),
    ),
    ...brokerPorts.map((port, i) =>
      server('broker', i, port, port + 1, (name) => ({
        ...simulatedSizes,
        brokerClusterName: clusterName,
        brokerName: groupName,
        brokerIP1: '127.0.0.1',
        brokerIP2: '127.0.0.1',
        listenPort: port,
        namesrvAddr: addressAt(ports.namesrv),
        storePathRootDir: `${name}/store`,
        slaveReadEnable: true,
        // These two only save processor time.
        popPollingMapSize: 64,
        transactionMetricFlushInterval: 3_000,
        ...ofRoles(i),
        ...(layout.hasLearner && i === layout.replicas - 1 && { asyncLearner: true }),
      })),
    ),
  ];
}

function series(first: number, length: number): number[] {
  return Array.from({ length }, (_, i) => first + i * ports.apart);
}

function peersAt(own: readonly number[]): string {
  return own.map((port, i) => `n${i}-${addressAt(port)}`).join(';');
}
