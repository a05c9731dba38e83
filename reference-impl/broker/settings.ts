import { withoutSecrets } from '../access/secrets.ts';
import type { Clock } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { type BrokerConfig, brokerFileKeys } from '../config/broker.ts';
import { type LiveConfig, createLiveConfig } from '../config/live.ts';
import { brokerFieldMapping } from '../config/java-field-names.ts';
import { type PropertyLine, parseProperties } from '../config/properties.ts';
import { TableVersion } from './config-files/data-version.ts';
import { createBloomFilter } from './filters/bloom.ts';

/** A running broker's configuration, which GET_BROKER_CONFIG reads and UPDATE_BROKER_CONFIG changes. */
export class LiveBrokerSettings {
  readonly version: TableVersion;
  readonly #live: LiveConfig<BrokerConfig>;

  /**
   * Creates the live settings. Updates are saved to the file that the broker was started with (`brokerConfigPath`), if
   * there is one.
   */
  constructor(release: Release, config: Readonly<BrokerConfig>, log: Log, clock: Clock) {
    this.version = new TableVersion(clock);
    const { brokerConfigPath: file, maxErrorRateOfBloomFilter, expectConsumerNumUseFilter } = config;
    const shownAs = brokerFieldMapping(
      release,
      createBloomFilter(maxErrorRateOfBloomFilter, expectConsumerNumUseFilter).bitNum,
    );
    this.#live = createLiveConfig(brokerFileKeys, release, config, file, log, file, shownAs);
  }

  get current(): Readonly<BrokerConfig> {
    return this.#live.current;
  }

  /** Returns a getter that caches `make(config)` until the next update, so that it is cheap to call per message. */
  derive<T>(make: (config: Readonly<BrokerConfig>) => T): () => T {
    let known = this.current;
    let made = make(known);
    return () => {
      const { current } = this;
      if (current !== known) {
        known = current;
        made = make(current);
      }
      return made;
    };
  }

  update(pairs: readonly PropertyLine[]): void {
    this.#live.update(pairs);
    this.version.next();
  }

  /** The settings as `key=value` lines, with secrets removed. Release 5 sorts them. */
  text(): string {
    return withoutSecrets(this.#live.text());
  }
}

/** Parses an UPDATE_BROKER_CONFIG body as Latin-1, like a properties file. Throws CONFIG_FILE_UNREADABLE. */
export function parseConfigUpdate(body: Buffer | null): PropertyLine[] {
  return parseProperties(body?.toString('latin1') ?? '', 'UPDATE_BROKER_CONFIG');
}

/** Whether an update contains a key from `configBlackList`, which release 5 refuses to change. */
export function hasBlacklistedKey(config: BrokerConfig, pairs: readonly PropertyLine[]): boolean {
  const refused = new Set([...config.configBlackList.split(';'), 'rocketmqHome']);
  return pairs.some((pair) => refused.has(pair.key));
}
