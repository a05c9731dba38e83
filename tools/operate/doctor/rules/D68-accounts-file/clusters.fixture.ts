import { accountsFile, type RuleTestCase, fixedBroker } from '../../testing/cluster.fixture.ts';

const read = (version: string) => [fixedBroker(0, { aclEnable: true }, { version, assumed: true })];
/** A broker without aclEnable, which does not read the accounts file. */
const unread = [fixedBroker(0)];

const file = (secret: string, white = '10.0.1.*') =>
  accountsFile(
    `globalWhiteRemoteAddresses:\n  - ${white}\naccounts:\n  - accessKey: operator\n    secretKey: ${secret}\n`,
  );

function found(name: string, text: ReturnType<typeof file>, version = '4.9.7'): RuleTestCase {
  return { finds: ['D62/ends', `D68/${name}`], bad: read(version), nearMiss: unread, beside: [[text], [text]] };
}

const valid: RuleTestCase = {
  finds: ['D62/ends'],
  bad: read('5.3.2'),
  nearMiss: unread,
  beside: [[file('0123456701', '10.0.0.{5,7}')], []],
};

export const cases: readonly RuleTestCase[] = [
  valid,
  found('damaged', accountsFile('accounts:\n\t- accessKey: operator\n')),
  found('twice', accountsFile("accounts: []\naccounts:\n  - { accessKey: operator, secretKey: 'not-so-secret' }\n")),
  found('short-key', file('secret')),
  found('bad-address', file('not-so-secret', '10.0.1.0/24')),
  found('everybody', file('not-so-secret', "'*'")),
  found('sample', file('12345678')),
  found('number', file('0123456701')),
];
