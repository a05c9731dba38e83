import type { AddressBook } from '../../../reference-impl/base/address.ts';
import type { Account, ClientTls } from '../../../reference-impl/remoting/types.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import type { ServerIdentity } from '../../model/cluster/server.ts';
import type { Timeline } from '../run/timeline.ts';

/** A server that the observer polls. A NameServer with an embedded controller counts as two. */
export interface ObservedServer extends ServerIdentity {
  readonly group: string | null;
  /** Whether this is a broker that is currently configured for controller mode. */
  readonly elected: boolean;
  /** Whether this is a broker with `asyncLearner=true`. Default: false. */
  readonly learner?: boolean;
}

export interface ObservedCluster {
  /** All current servers, including stopped ones. */
  servers(): readonly ObservedServer[];
  /** Returns the server's process id, or null while the process is stopped or paused. */
  pidOf(server: ObservedServer): number | null;
  /** Returns a broker's current settings, which include the paths of its store. */
  settingsOf?(broker: ObservedServer): Settings;
  assertNoUnexpectedExit?(): void;
  readonly addressBook?: AddressBook;
  /** The account that signs the observer's requests, or null without access control. */
  readonly account?: Account | null;
  /** The TLS options for the observer's connections. By default, connections are not encrypted. */
  readonly tls?: ClientTls | null;
  readonly timeline: Timeline;
}
