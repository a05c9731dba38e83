import { accountsFile, type RuleTestCase, file, fixedBroker, type Keys } from '../../testing/cluster.fixture.ts';
import { readToolsFile } from '../../../../model/deployment/auxiliary-files/tools-file.ts';

const provider = 'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider';
const credentials = (secretKey: string) => ({
  innerClientAuthenticationCredentials: JSON.stringify({ accessKey: 'brokers', secretKey }),
});
const users = fixedBroker(0, {
  authenticationEnabled: true,
  authenticationMetadataProvider: provider,
  ...credentials('not-so-secret'),
});
const old = { version: '5.2.0', assumed: true };
const byFile = fixedBroker(0, { aclEnable: true }, old);
const proxy = (keys: Keys, facts = {}) =>
  file('rmq-proxy.json', 'proxy', { rocketMQClusterName: 'production', ...keys }, facts);
const signing = { enableAclRpcHookForClusterMode: true };
const right = proxy({ ...signing, ...credentials('not-so-secret') });
const accounts = accountsFile('accounts:\n  - { accessKey: gateway, secretKey: not-so-secret, admin: true }\n');
const tools = (secret: string) =>
  readToolsFile({ path: 'tools.yml', text: `accessKey: gateway\nsecretKey: ${secret}\n` });

export const cases: readonly RuleTestCase[] = [
  { finds: ['D84/unsigned'], bad: [users, proxy({})], nearMiss: [users, right] },
  {
    finds: ['D62/ends', 'D84/unsigned'],
    bad: [byFile, proxy({}, old)],
    nearMiss: [fixedBroker(0, {}, old), proxy({}, old)],
  },
  { finds: ['D84/no-account'], bad: [users, proxy(signing)], nearMiss: [users, right] },
  {
    finds: ['D84/unknown'],
    bad: [users, proxy({ ...signing, ...credentials('another') })],
    nearMiss: [users, right],
  },
  {
    finds: ['D62/ends', 'D84/unknown', 'D92/unknown'],
    bad: [byFile, proxy(signing, old)],
    nearMiss: [fixedBroker(0, {}, old), proxy(signing, old)],
    beside: [
      [accounts, tools('another')],
      [accounts, tools('not-so-secret')],
    ],
  },
];
