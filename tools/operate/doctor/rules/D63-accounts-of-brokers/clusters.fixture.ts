import { ConfFile } from '../../../../model/deployment/conf-file.ts';
import {
  accountsFile,
  broker,
  type RuleTestCase,
  controller,
  fixedBroker,
  type Keys,
} from '../../testing/cluster.fixture.ts';

const accounts = 'accounts:\n  - accessKey: operator\n    secretKey: not-so-secret\n    admin: true\n';
const white = (...entries: string[]) =>
  accountsFile(`globalWhiteRemoteAddresses:\n${entries.map((entry) => `  - ${entry}\n`).join('')}${accounts}`);
const withAccounts = [0, 1].map((number) =>
  fixedBroker(number, { aclEnable: true }, { version: '4.9.7', assumed: true }),
);

const users = {
  authenticationEnabled: true,
  authenticationWhitelist: 1008,
  authenticationMetadataProvider:
    'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
};
const inner = (secretKey: string) => ({
  ...users,
  innerClientAuthenticationCredentials: JSON.stringify({ accessKey: 'brokers', secretKey }),
});
/** Brokers with ACL 1.0 that sign their requests as the account `operator`. */
const signing = (secretKey: string) => {
  const innerClientAuthenticationCredentials = JSON.stringify({ accessKey: 'operator', secretKey });
  const keys = { ...users, authenticationEnabled: false, aclEnable: true, innerClientAuthenticationCredentials };
  return [0, 1].map((number) => fixedBroker(number, keys, { version: '5.3.2', assumed: true }));
};
const onHost = (host: string, { facts }: ConfFile) => new ConfFile({ ...facts, path: `${host}/broker.conf` });
const pair = (first: Keys, second: Keys) => [controller(), broker(0, first), broker(1, second)];

const withFirstUser = (username: string) => {
  const keys = { ...inner('winter'), initAuthenticationUser: JSON.stringify({ username, password: 'spring' }) };
  return pair(keys, keys);
};

export const cases: readonly RuleTestCase[] = [
  { finds: ['D63/two-passwords'], bad: withFirstUser('brokers'), nearMiss: withFirstUser('admin') },
  {
    finds: ['D62/ends', 'D63/refused'],
    bad: withAccounts,
    nearMiss: [fixedBroker(0), fixedBroker(1)],
    beside: [[white('10.0.1.1')], [white('10.0.1.1')]],
  },
  {
    finds: ['D62/ends'],
    bad: withAccounts,
    nearMiss: [fixedBroker(0), fixedBroker(1)],
    // Only the slave must be on the allow list, because a master sends no requests to it.
    beside: [[white('10.0.1.{2,3}')], []],
  },
  {
    finds: ['D62/ends', 'D63/unknown-account'],
    bad: signing('another-secret'),
    nearMiss: [fixedBroker(0), fixedBroker(1)],
    beside: [[white('10.0.1.1')], []],
  },
  {
    finds: ['D62/ends'],
    bad: signing('not-so-secret'),
    nearMiss: [fixedBroker(0), fixedBroker(1)],
    beside: [[white('10.0.1.1')], []],
  },
  { finds: ['D63/unsigned'], bad: pair(users, users), nearMiss: pair(inner('some-secret'), inner('some-secret')) },
  {
    finds: ['D63/other-credentials'],
    bad: pair(inner('some-secret'), inner('other-secret')),
    nearMiss: pair(inner('some-secret'), inner('some-secret')),
  },
  {
    finds: ['D62/ends', 'D63/mixed', 'D63/no-accounts'],
    bad: [
      onHost('mq-1', fixedBroker(0, { aclEnable: true }, { version: '5.3.2', assumed: true })),
      onHost('mq-2', fixedBroker(1, { aclEnable: true }, { version: '5.3.2', assumed: true })),
      onHost('mq-3', fixedBroker(2, inner('some-secret'), { version: '5.3.2', assumed: true })),
    ],
    nearMiss: [fixedBroker(0), fixedBroker(1)],
    beside: [[accountsFile(`globalWhiteRemoteAddresses: ['10.0.*.*']\n${accounts}`, 'mq-1/plain_acl.yml')], []],
  },
  {
    finds: ['D63/half'],
    bad: [
      fixedBroker(0, inner('some-secret')),
      fixedBroker(0, { brokerName: 'broker-b', brokerIP1: null, brokerIP2: null }),
    ],
    nearMiss: [fixedBroker(0, inner('some-secret'))],
  },
];
