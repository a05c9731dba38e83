import { gte } from 'semver';
import { yaml11Text } from '../../../reference-impl/base/yaml11.ts';
import type { ConfFile } from './conf-file.ts';
import type { ScalarAtLine } from './auxiliary-files/auxiliary-file.ts';

/** The first release without ACL 1.0, which `aclEnable` enables. ACL 2.0 is its successor. */
export const firstReleaseWithoutAcl1 = '5.3.3';
export const firstReleaseWithAcl2 = '5.3.0';

/** How a broker authenticates requests: by accounts in `plain_acl.yml`, by users in its own database, or not at all. */
export type AuthenticationMode = 'accounts' | 'users' | 'nothing';

/**
 * Returns how a broker authenticates requests. Only the keys that its release supports take effect. Other kinds of
 * server do not authenticate requests.
 */
export function accessControlOf(broker: ConfFile): AuthenticationMode {
  if (gte(broker.version, firstReleaseWithAcl2) && broker.flag('authenticationEnabled')) return 'users';
  return !gte(broker.version, firstReleaseWithoutAcl1) && broker.flag('aclEnable') ? 'accounts' : 'nothing';
}

export function signsRequests(broker: ConfFile): boolean {
  return gte(broker.version, firstReleaseWithAcl2) && broker.text('innerClientAuthenticationCredentials').trim() !== '';
}

/** An account in a setting, such as `{"accessKey":"..","secretKey":".."}`. */
export interface Credentials {
  readonly accessKey: string;
  readonly secretKey: string;
}

/** The credentials with which the broker signs its requests; null if it does not sign, or they are not valid JSON. */
export function signingCredentials(broker: ConfFile): Credentials | null {
  return signsRequests(broker)
    ? credentialsIn(broker, 'innerClientAuthenticationCredentials', 'accessKey', 'secretKey')
    : null;
}

/** The user that the broker creates at its first start; null if the setting is missing or not valid JSON. */
export function initialUserCredentials(broker: ConfFile): Credentials | null {
  return credentialsIn(broker, 'initAuthenticationUser', 'username', 'password');
}

function credentialsIn(broker: ConfFile, key: string, name: string, secret: string): Credentials | null {
  try {
    const fields = Object(JSON.parse(broker.text(key))) as Record<string, unknown>;
    return { accessKey: String(fields[name]), secretKey: String(fields[secret]) };
  } catch {
    return null; // The broker reports malformed JSON at startup.
  }
}

/** Whether releases up to 5.1.0 parse this unquoted text in an accounts file as a number or date, which changes it. */
export function isCoercedByYaml({ text, isQuoted }: ScalarAtLine): boolean {
  return !isQuoted && (yaml11Text(text) !== text || /^\d{4}-\d\d?-\d\d?([Tt\s]|$)/.test(text));
}
