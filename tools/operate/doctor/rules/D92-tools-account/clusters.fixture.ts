import { accountsFile, type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';
import type { AuxiliaryFile } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';
import { readToolsFile } from '../../../../model/deployment/auxiliary-files/tools-file.ts';

const checking = [fixedBroker(0, { aclEnable: true }, { version: '4.9.7', assumed: true })];
const accounts = accountsFile(`globalWhiteRemoteAddresses: []
accounts:
  - { accessKey: billing, secretKey: 'not-so-secret' }
  - { accessKey: operator, secretKey: '0123456701', admin: true }
`);
const tools = (text: string): AuxiliaryFile[] => [accounts, readToolsFile({ path: 'tools.yml', text })];
const right = tools("accessKey: operator\nsecretKey: '0123456701'\n");

function found(name: string, text: string): RuleTestCase {
  return {
    finds: ['D62/ends', `D92/${name}`],
    bad: checking,
    nearMiss: [fixedBroker(0)],
    beside: [tools(text), right],
  };
}

const users = (password: string) =>
  fixedBroker(0, {
    authenticationEnabled: true,
    authenticationMetadataProvider:
      'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider',
    initAuthenticationUser: JSON.stringify({ username: 'operator', password }),
  });

export const cases: readonly RuleTestCase[] = [
  { finds: ['D62/ends'], bad: checking, nearMiss: [fixedBroker(0)], beside: [right, right] },
  found('unsigned', 'accessKey: operator\n'),
  found('unsigned', 'accessKey: operator\nsecretKey: "0123456701\n'),
  found('unknown', 'accessKey: somebody\nsecretKey: not-so-secret\n'),
  found('unknown', 'accessKey: operator\nsecretKey: 0123456701\n'),
  { finds: ['D92/unknown'], bad: [users('another')], nearMiss: [users('0123456701')], beside: [right, right] },
  found('no-admin', 'accessKey: billing\nsecretKey: not-so-secret\n'),
];
