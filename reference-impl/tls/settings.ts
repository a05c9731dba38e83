import { existsSync } from 'node:fs';
import type { JavaProperties } from '../base/java-options.ts';
import type { Release } from '../base/release.ts';
import { readProperties } from '../config/properties.ts';

export type TlsMode = 'disabled' | 'permissive' | 'enforcing';

/** The PEM files of a client or server. An empty path means none. */
export interface TlsFiles {
  readonly keyPath: string;
  readonly keyPassword: string;
  readonly certPath: string;
  /** The trusted CA certificates. If empty, the system's are used. */
  readonly trustCertPath: string;
}

/** The TLS settings of a process, named like Apache RocketMQ's `tls.*` properties. */
export interface TlsSettings {
  readonly release: Release;
  readonly mode: TlsMode;
  /** In test mode a server uses a self-signed certificate, the files are ignored, and clients trust any server. */
  readonly testMode: boolean;
  readonly server: TlsFiles & {
    readonly needClientAuth: 'none' | 'optional' | 'require';
    readonly authClient: boolean;
  };
  readonly client: TlsFiles & { readonly authServer: boolean };
  /** The value of `tls.enable`, or null if it is unset. */
  readonly enable: boolean | null;
}

const modes: readonly TlsMode[] = ['disabled', 'permissive', 'enforcing'];
const defaultFile = '/etc/rocketmq/tls.properties';

/** These keys are accepted only as system properties, not from the file. */
const systemPropertyOnlyKeys = new Set(['tls.server.mode', 'tls.enable', 'tls.config.file']);

/**
 * Reads the settings from Java system properties and from the file in `tls.config.file`, which takes precedence. Throws
 * CONFIG_FILE_UNREADABLE. Source: `TlsSystemConfig`, `TlsHelper` and `TlsMode` in 4.9.7 and 5.3.3.
 */
export function readTlsSettings(properties: JavaProperties, release: Release): TlsSettings {
  const file = properties.get('tls.config.file') ?? defaultFile;
  const lines = existsSync(file) ? readProperties(file) : [];
  const inFile = new Map(
    lines.filter(({ key }) => !systemPropertyOnlyKeys.has(key)).map(({ key, value }) => [key, value]),
  );
  const text = (key: string) => inFile.get(`tls.${key}`) ?? properties.get(`tls.${key}`);
  const flag = (key: string, byDefault: boolean) => (text(key) ?? String(byDefault)).toLowerCase() === 'true';
  const files = (side: 'server' | 'client'): TlsFiles => ({
    keyPath: text(`${side}.keyPath`) ?? '',
    keyPassword: text(`${side}.keyPassword`) ?? '',
    certPath: text(`${side}.certPath`) ?? '',
    trustCertPath: text(`${side}.trustCertPath`) ?? '',
  });
  const need = text('server.need.client.auth')?.toLowerCase();
  return {
    release,
    mode: modes.find((mode) => mode === text('server.mode')) ?? 'permissive',
    testMode: flag('test.mode.enable', true),
    server: {
      ...files('server'),
      needClientAuth: need === 'require' || need === 'optional' ? need : 'none',
      authClient: flag('server.authClient', false),
    },
    client: { ...files('client'), authServer: flag('client.authServer', false) },
    enable: text('enable') === undefined ? null : flag('enable', false),
  };
}

/**
 * Returns true if a process uses TLS for outgoing connections. Unless `tls.enable` is set, it does so when its server
 * mode is `enforcing`. In release 4.9, that rule applies only to brokers.
 */
export function usesTlsAsClient({ release, enable, mode }: TlsSettings, isBroker: boolean): boolean {
  return enable ?? (mode === 'enforcing' && (isBroker || release === 'new'));
}
