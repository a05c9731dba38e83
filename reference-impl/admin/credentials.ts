import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { JavaProperties } from '../base/java-options.ts';
import type { Release } from '../base/release.ts';
import { readYaml } from '../base/yaml.ts';
import type { Account, ClientTls } from '../remoting/types.ts';
import { createClientTls } from '../tls/client-tls.ts';
import { readTlsSettings } from '../tls/settings.ts';

/**
 * Reads mqadmin's signing account from `conf/tools.yml` in the home folder. Returns null if the file or either key is
 * missing. An unquoted number is parsed as a number in every release. Throws CONFIG_FILE_UNREADABLE.
 */
export function readMqadminAccount(home: string | undefined): Account | null {
  const file = path.join(home ?? '', 'conf', 'tools.yml');
  if (!home || !existsSync(file)) return null;
  const { accessKey, secretKey } = (readYaml(file, readFileSync(file, 'utf8'), { asValues: true }) ?? {}) as Account;
  const isText = (value: unknown) => typeof value === 'string' && value.trim() !== '';
  return isText(accessKey) && isText(secretKey) ? { accessKey, secretKey } : null;
}

/**
 * Returns mqadmin's TLS settings, or null unless the Java property `tls.enable` is true. Throws CONFIG_FILE_UNREADABLE
 * and TLS_ILLEGAL.
 */
export function readMqadminTls(properties: JavaProperties, release: Release): ClientTls | null {
  return properties.get('tls.enable')?.toLowerCase() === 'true'
    ? createClientTls(readTlsSettings(properties, release))
    : null;
}
