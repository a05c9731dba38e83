import { accountsFile, broker, type RuleTestCase, controller, type Keys } from '../../testing/cluster.fixture.ts';

const pair = (keys: Keys) => [controller(), ...[0, 1].map((number) => broker(number, keys))];
const users = {
  authenticationEnabled: true,
  authenticationMetadataProvider:
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
  authorizationEnabled: true,
  authorizationMetadataProvider: 'org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider',
  innerClientAuthenticationCredentials: '{"accessKey":"brokers","secretKey":"not-so-secret"}',
  authenticationWhitelist: 1008,
};

const withAccounts = [0, 1].map((number) => broker(number, { aclEnable: true }, { version: '5.3.2', assumed: true }));
const white = (...entries: string[]) =>
  accountsFile(
    `globalWhiteRemoteAddresses:\n${entries.map((entry) => `  - ${entry}\n`).join('')}accounts:\n  - accessKey: operator\n    secretKey: not-so-secret\n    admin: true\n`,
  );

export const cases: readonly RuleTestCase[] = [
  {
    finds: ['D91/by-code'],
    bad: pair(users),
    nearMiss: pair({ ...users, authorizationWhitelist: '26, 1008' }),
  },
  {
    finds: ['D62/ends', 'D91/by-address'],
    bad: [controller(), ...withAccounts],
    nearMiss: pair({}),
    beside: [[white('10.0.1.*')], []],
  },
  {
    finds: ['D62/ends'],
    bad: [controller(), ...withAccounts],
    nearMiss: pair({}),
    beside: [[white('10.0.1.*', '10.0.0.*')], []],
  },
];
