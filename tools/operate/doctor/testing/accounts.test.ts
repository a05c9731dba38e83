import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { isCoercedByYaml } from '../../../model/deployment/access-control.ts';
import { accountsFile, file, fixedBroker, findingKindsIn } from './cluster.fixture.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { rule } from '../rules/D68-accounts-file/rule.ts';
import { readAccounts } from '../../../model/deployment/auxiliary-files/accounts.ts';
import { kubernetesReader } from '../../../model/deployment/platforms/kubernetes/kubernetes.ts';
import { decodeText } from '../../../base/input/decoded.ts';

interface Known {
  readonly accessKey: string;
  readonly secretKey: string;
  readonly admin: boolean;
}
type Outcome = 'refused' | readonly Known[];
/** A plain_acl.yml and its recorded outcome on real brokers: they failed to start, or loaded these accounts. */
type Recorded = { name: string; text?: string; base64?: string } & Record<'4.9.7' | '5.3.2', Outcome>;

const golden = new URL('../../../../golden/acl/accounts-files.json', import.meta.url);
const recorded = JSON.parse(readFileSync(golden, 'utf8')) as readonly Recorded[];
const secrets = /long-secret|another-secret|bcdef|0123456|ecret"/;

test('an accounts file is rejected exactly if real brokers reject it, and otherwise yields the same accounts', () => {
  assert.ok(recorded.length > 70);
  for (const { name, text, base64, ...outcomes } of recorded) {
    const bytes = Buffer.from(base64 ?? text!, base64 ? 'base64' : 'utf8');
    if (!isUtf8(bytes)) {
      assert.throws(() => decodeText(bytes), /save the file as UTF-8/, name);
      continue;
    }
    const read = readAccounts({ path: 'plain_acl.yml', text: decodeText(bytes) });
    for (const [version, outcome] of Object.entries(outcomes)) {
      const broker = fixedBroker(0, { aclEnable: true }, { version, assumed: true });
      const findings = rule.check(new Deployment([broker], [], [], [read]));
      const refusing = findings.filter((finding) => rule.cases[finding.case]!.harm === 'start');
      assert.equal(refusing.length > 0, outcome === 'refused', `${name}, ${version}: ${refusing[0]?.text}`);
      assert.doesNotMatch(JSON.stringify(findings.map(({ text }) => text)), secrets, name);
      if (outcome === 'refused') continue;
      const known = new Set<string>();
      const accounts = read.accounts.filter(
        ({ accessKey }) => !known.has(accessKey!.text) && known.add(accessKey!.text),
      );
      assert.equal(accounts.length, outcome.length, name);
      for (const [i, { accessKey, secretKey, admin, isBound }] of accounts.entries()) {
        const wanted: Known = outcome[i]!;
        const reported = { accessKey: accessKey!.text, admin: admin && !isBound };
        assert.deepEqual(reported, { accessKey: wanted.accessKey, admin: wanted.admin }, name);
        const isOther = version === '4.9.7' && isCoercedByYaml(secretKey!);
        assert.equal(secretKey!.text !== wanted.secretKey, isOther, `${name}, ${version}`);
      }
    }
  }
});

test('accounts in a Secret are read from stringData and from Base64 data', () => {
  const text = "accounts:\n- accessKey: operator\n  secretKey: 'short'\n";
  const block = text.replaceAll(/^/gm, '    ');
  const data = {
    [`stringData:\n  plain_acl.yml: |\n${block}`]: 8,
    [`data:\n  plain_acl.yml: ${Buffer.from(text).toString('base64')}`]: 5,
  };
  for (const [content, line] of Object.entries(data)) {
    const manifest = `apiVersion: v1\nkind: Secret\nmetadata: { name: accounts }\n${content}\n`;
    const { auxiliaryFiles } = kubernetesReader.read([{ path: 'acl.yaml', text: manifest }], {
      text: () => null,
      pairs: () => null,
      names: () => [],
      given: [],
      owner: () => 'unknown',
    });
    const illegal = auxiliaryFiles!.flatMap((file) => (file.kind === 'accounts' ? file.illegal : []));
    assert.deepEqual(illegal, [{ kind: 'short-key', line, why: 'secretKey is too short' }]);
  }
});

test("a proxy needs no account if its brokers' subnet is on the allow list", () => {
  const old = { version: '5.2.0', assumed: true };
  const proxy = file('rmq-proxy.json', 'proxy', { rocketMQClusterName: 'production' }, old);
  const foundWith = (white: string) => {
    const accounts = `globalWhiteRemoteAddresses: ['${white}']\naccounts: [{ accessKey: gateway, secretKey: not-so-secret }]\n`;
    return findingKindsIn([fixedBroker(0, { aclEnable: true }, old), proxy], [], [accountsFile(accounts)]);
  };
  assert.deepEqual(foundWith('10.0.1.*'), ['D62/ends']);
  assert.deepEqual(foundWith('10.0.2.*'), ['D62/ends', 'D84/unsigned']);
  assert.deepEqual(foundWith('10.0.1.1'), ['D62/ends', 'D84/unsigned']);
});
