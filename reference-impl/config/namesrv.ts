import type { Release } from '../base/release.ts';
import { type ConfigOf, tableDefaults, referenceImplDefaults, thisMachine } from './key-table.ts';
import { namesrvKeys } from './keys/namesrv.ts';
import { nettyClientKeys } from './keys/netty-client.ts';
import { nettyServerKeys } from './keys/netty-server.ts';

/** The configuration classes of a NameServer, in the order in which `-p` prints them. */
export const namesrvKeyTables = {
  NamesrvConfig: namesrvKeys,
  NettyServerConfig: nettyServerKeys,
  NettyClientConfig: nettyClientKeys,
} as const;

/** The keys that can be read and updated by request at run time. */
export const namesrvServerKeys = { ...namesrvKeys, ...nettyServerKeys };

export const namesrvFileKeys = { ...namesrvKeys, ...nettyClientKeys, ...nettyServerKeys };

/** A NameServer's configuration, with the keys of all classes in one object. An unset string is `''`. */
export type NamesrvConfig = ConfigOf<typeof namesrvFileKeys>;

export function namesrvConfig(release: Release, overrides: Partial<NamesrvConfig> = {}): Readonly<NamesrvConfig> {
  return Object.freeze({
    ...tableDefaults(namesrvFileKeys, release, thisMachine()),
    ...referenceImplDefaults,
    listenPort: 9876,
    ...overrides,
  });
}
