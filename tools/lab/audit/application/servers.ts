import type { Release } from '../../../../reference-impl/base/release.ts';
import type { RemotingClient } from '../../../../reference-impl/remoting/types.ts';
import type { Settings } from '../../../base/input/settings-file.ts';

/** The servers that the audit's application uses, and the names of its topic and consumer group. */
export interface ApplicationServers {
  readonly namesrvAddresses: readonly string[];
  readonly masterAddress: string;
  readonly masterSettings: Settings;
  readonly brokerName: string;
  /** The release of the application's clients. */
  readonly release: Release;
  /** A topic and a consumer group that do not exist yet. */
  readonly topic: string;
  readonly consumerGroup: string;
  /** Returns a new client, which has connections of its own. */
  readonly connect: () => RemotingClient;
}
