import { type ConfigOf, tableDefaults, referenceImplDefaults, thisMachine } from './key-table.ts';
import { controllerKeys } from './keys/controller.ts';
import { jraftKeys } from './keys/jraft.ts';
import { nettyClientKeys } from './keys/netty-client.ts';
import { nettyServerKeys } from './keys/netty-server.ts';
import { type DLedgerMembers, parseDLedgerMembers } from './members.ts';

/** The configuration classes of a controller, in the order in which `-p` prints them. */
export const controllerKeyTables = {
  ControllerConfig: controllerKeys,
  JraftConfig: jraftKeys,
  NettyServerConfig: nettyServerKeys,
  NettyClientConfig: nettyClientKeys,
} as const;

/** The keys that can be read and updated by request at run time. */
export const controllerServerKeys = { ...controllerKeys, ...nettyServerKeys };

export const controllerFileKeys = { ...controllerKeys, ...jraftKeys, ...nettyClientKeys, ...nettyServerKeys };

/** A controller's configuration, with the keys of all classes in one object. An unset string is `''`. */
export type ControllerConfig = ConfigOf<typeof controllerFileKeys>;

/** The Raft group of a controller. Each address serves Raft peers, brokers and admin tools alike. */
export type ControllerMembers = DLedgerMembers;

/**
 * Builds a frozen controller configuration from the release 5 defaults and `overrides`. `controllerMembers` validates
 * the peers.
 */
export function controllerConfig(overrides: Partial<ControllerConfig> = {}): Readonly<ControllerConfig> {
  const machine = thisMachine();
  const given = { ...tableDefaults(controllerFileKeys, 'new', machine), ...referenceImplDefaults, ...overrides };
  const path = given.controllerStorePath || `${machine.home}/${given.controllerType}Controller`;
  return Object.freeze({ ...given, controllerStorePath: path });
}

/** Parses the Raft group in `controllerDLegerPeers`. Throws CONTROLLER_PEERS_ILLEGAL or CONTROLLER_SELF_ID_UNKNOWN. */
export function controllerMembers(config: ControllerConfig): ControllerMembers {
  return parseDLedgerMembers(config.controllerDLegerPeers, config.controllerDLegerSelfId, {
    peersKey: 'controllerDLegerPeers',
    selfIdKey: 'controllerDLegerSelfId',
    peersIllegal: 'CONTROLLER_PEERS_ILLEGAL',
    selfIdUnknown: 'CONTROLLER_SELF_ID_UNKNOWN',
  });
}
