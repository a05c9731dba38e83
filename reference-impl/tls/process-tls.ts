import type { JavaProperties } from '../base/java-options.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { ProcessTls } from '../remoting/types.ts';
import { createClientTls } from './client-tls.ts';
import { createServerTls } from './server-tls.ts';
import { usesTlsAsClient, readTlsSettings } from './settings.ts';

export interface ProcessTlsOptions {
  readonly release: Release;
  readonly log: Log;
  readonly isBroker: boolean;
  /** The `useTLS` setting from the role's properties file. */
  readonly useTLS: boolean;
}

/**
 * Builds a server process's TLS setup from its Java system properties. Throws CONFIG_FILE_UNREADABLE or TLS_ILLEGAL.
 */
export function createProcessTls(
  properties: JavaProperties,
  { release, log, isBroker, useTLS }: ProcessTlsOptions,
): ProcessTls {
  const settings = readTlsSettings(properties, release);
  const asks = useTLS || usesTlsAsClient(settings, isBroker);
  return { server: createServerTls(settings, log), client: asks ? createClientTls(settings) : null };
}
