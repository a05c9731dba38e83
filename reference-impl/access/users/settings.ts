import { errorText, SwitchlabError } from '../../base/errors.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { fieldsOf, textField } from '../../remoting/bodies/fields.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import type { Account } from '../../remoting/types.ts';
import type { User } from './user.ts';

/** The Apache RocketMQ classes that this broker implements, by config key. */
const classes = {
  authenticationProvider: ['DefaultAuthenticationProvider'],
  authenticationMetadataProvider: ['LocalAuthenticationMetadataProvider'],
  authenticationStrategy: ['StatelessAuthenticationStrategy', 'StatefulAuthenticationStrategy'],
  authorizationProvider: ['DefaultAuthorizationProvider'],
  authorizationMetadataProvider: ['LocalAuthorizationMetadataProvider'],
  authorizationStrategy: ['StatelessAuthorizationStrategy', 'StatefulAuthorizationStrategy'],
} as const;

/** Returns the simple class name in a setting, or '' if it is unset. Throws NOT_BUILT for an unimplemented class. */
export function configuredClass(config: BrokerConfig, key: keyof typeof classes): string {
  const value = config[key].trim();
  const name = value.slice(value.lastIndexOf('.') + 1);
  if (value === '' || classes[key].some((known) => known === name)) return name;
  throw new SwitchlabError('NOT_BUILT', `${key} = ${value}: this broker has ${classes[key].join(' and ')}.`);
}

export function parseRequestCodes(list: string): ReadonlySet<number> {
  const codes = list.split(',').filter((code) => code.trim() !== '');
  return new Set(codes.map(Number));
}

/**
 * The users that a broker creates when it starts, from `initAuthenticationUser` and
 * `innerClientAuthenticationCredentials`.
 */
export function initialUsers(config: BrokerConfig): User[] {
  return [
    parseUserSetting('initAuthenticationUser', config.initAuthenticationUser, 'username', 'password'),
    innerUsers(config),
  ].flat();
}

/** The account with which a broker signs its own requests, or null if none is set. Throws CONFIG_FILE_UNREADABLE. */
export function innerClientAccount(config: BrokerConfig): Account | null {
  const [user] = innerUsers(config);
  return user === undefined ? null : { accessKey: user.username, secretKey: user.password };
}

function innerUsers({ innerClientAuthenticationCredentials: value }: BrokerConfig): User[] {
  return parseUserSetting('innerClientAuthenticationCredentials', value, 'accessKey', 'secretKey');
}

/**
 * Parses the Super user that a setting describes in JSON, or returns an empty list if the setting is blank. Errors
 * never include the setting's value, which contains a password.
 */
function parseUserSetting(key: string, value: string, nameField: string, passwordField: string): User[] {
  if (value.trim() === '') return [];
  try {
    const fields = fieldsOf(parseFastjson(value), key);
    const username = textField(fields, nameField);
    const password = textField(fields, passwordField);
    if (username?.trim() && password?.trim()) return [{ username, password, userType: 'Super', userStatus: 'enable' }];
  } catch (thrown) {
    throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${key}: ${errorText(thrown)}`);
  }
  throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${key} needs "${nameField}" and "${passwordField}".`);
}
