import assert from 'node:assert/strict';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test, type TestContext } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { projectRoot } from '../../../../base/paths/project-root.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';
import { siteAccessOf } from './site-access.ts';

async function filesOf(t: TestContext, sample: string) {
  const folder = await temporaryFolder();
  t.after(() => folder[Symbol.asyncDispose]());
  cpSync(path.join(projectRoot, 'golden/acl/samples', sample), folder.path, { recursive: true });
  const file = (name: string) => path.join(folder.path, name);
  const access = (stored: readonly string[] = []) => {
    const servers = sampleServers(['.'], { base: folder.path });
    const stores = new Map(servers.filter(({ name }) => stored.includes(name)).map((server) => [server, 'store']));
    const found = siteAccessOf({ servers, overrides: {}, stores, tools: [], auxiliaryFiles: [], base: folder.path });
    const brokers = servers.filter(({ role }) => role === 'broker').map((server) => found.of(server));
    return { ...found, brokers, changes: brokers.flatMap(({ changes }) => changes) };
  };
  return { file, access };
}

const admin = { accessKey: 'rocketmq2', secretKey: '12345678' };

test("the lab uses mqadmin's account, and changes nothing, if that account has full permissions on all brokers", async (t) => {
  for (const sample of ['acl1-4.9.7', 'acl1-5.3.2', 'acl2-5.3.3']) {
    const { account, changes, notes } = (await filesOf(t, sample)).access();
    assert.deepEqual({ account, changes, notes }, { account: admin, changes: [], notes: [] }, sample);
  }
});

test('without a usable admin account, one is added to every broker, and its secret is not shown', async (t) => {
  const { file, access } = await filesOf(t, 'acl1-4.9.7');
  // Neither account is usable: up to 5.1.0 a permission list restricts an admin too, and old releases read the second
  // key as octal.
  writeFileSync(
    file('plain_acl.yml'),
    `accounts:
- { accessKey: bound-admin, secretKey: '12345678', admin: true, topicPerms: [a=PUB] }
- { accessKey: octal-admin, secretKey: 0123456701, admin: true }
`,
  );
  const { account, brokers, changes, notes } = access();
  assert.equal(account!.accessKey, 'switchlab');
  assert.equal(brokers.length, 2);
  for (const { homeFiles } of brokers) {
    const text = homeFiles['conf/plain_acl.yml']!;
    assert.ok(text.includes(`secretKey: "${account!.secretKey}"`));
    assert.match(text, /secretKey: 0123456701/);
  }
  const shown = JSON.stringify([changes, notes]);
  assert.match(shown, /accounts in .*plain_acl\.yml.*switchlab, with full permissions/);
  assert.ok(!shown.includes(account!.secretKey));
});

test('brokers get a lab user if one starts from an existing store, whose users may differ from the configuration', async (t) => {
  const { access } = await filesOf(t, 'acl2-5.3.3');
  const { account, brokers } = access(['broker-1']);
  const users = brokers.map(({ config }) => JSON.parse(String(config.initAuthenticationUser)) as object);
  const { accessKey: username, secretKey: password } = account!;
  assert.deepEqual(users, [
    { username, password },
    { username, password },
  ]);
  assert.equal(username, 'switchlab');
});

test('allow list entries for servers become the loopback address, and entries only for clients are removed', async (t) => {
  const { file, access } = await filesOf(t, 'acl1-4.9.7');
  for (const [i, name] of ['broker-a', 'broker-a-s'].entries())
    writeFileSync(
      file(`${name}.conf`),
      `brokerName=a\nbrokerId=${i}\nbrokerIP1=10.1.${i}.5\nnamesrvAddr=10.1.9.9:9876\naclEnable=true\n`,
    );
  writeFileSync(
    file('plain_acl.yml'),
    `globalWhiteRemoteAddresses:\n- 10.1.0.*\n- 10.7.*.*\naccounts:\n- ${JSON.stringify({ ...admin, admin: true })}\n`,
  );
  const { brokers, changes, notes, account } = access();
  assert.deepEqual(account, admin);
  assert.match(
    brokers[0]!.homeFiles['conf/plain_acl.yml']!,
    /^globalWhiteRemoteAddresses:\n *- 127\.0\.0\.1\naccounts/,
  );
  const shown = changes.slice(0, 2).map(({ line, from, to }) => [line, from, to]);
  assert.deepEqual(shown, [
    [2, '10.1.0.*', '127.0.0.1'],
    [3, '10.7.*.*', '(removed)'],
  ]);
  assert.match(notes.join(), /does not include 10\.1\.1\.5/);
});

test('a missing accounts file is generated with a note, and a damaged one is rejected', async (t) => {
  const { file, access } = await filesOf(t, 'acl1-4.9.7');
  writeFileSync(file('plain_acl.yml'), 'accounts:\n- secretKey: "geheim\n');
  assert.throws(access, ({ name, message }: Error) => {
    return (
      name === 'SetupError' &&
      /plain_acl\.yml:\d+: .* A broker cannot start with this file/.test(message) &&
      !message.includes('geheim')
    );
  });
  rmSync(file('plain_acl.yml'));
  const { brokers, notes } = access();
  assert.match(brokers[0]!.homeFiles['conf/plain_acl.yml']!, /- 127\.0\.0\.1\n[^]*accessKey: "switchlab"/);
  assert.match(notes.join(), /No plain_acl\.yml was found next to broker-a/);
  writeFileSync(
    file('broker-a.conf'),
    'brokerName=a\nbrokerIP1=10.1.0.5\nnamesrvAddr=127.0.0.1:20400\naclEnable=true\n',
  );
  assert.match(access().brokers[0]!.homeFiles['conf/plain_acl.yml']!, /- 127\.0\.0\.1\n/);
});

test('accounts are read as brokers read them, regardless of line endings and encoding', async (t) => {
  const { file, access } = await filesOf(t, 'acl1-4.9.7');
  const text = `accounts:
- { accessKey: operator, secretKey: 'not-the-one', admin: true }
accounts:
- { accessKey: operator, secretKey: 'a-long-secret', admin: YES, topicPerms: [] }
`;
  writeFileSync(file('plain_acl.yml'), `\ufeff${text}`, 'utf16le');
  assert.throws(access, /plain_acl\.yml.*save the file as UTF-8/);
  for (const saved of [text, text.replaceAll('\n', '\r')]) {
    writeFileSync(file('plain_acl.yml'), saved);
    const { account, brokers } = access();
    assert.deepEqual(account, { accessKey: 'operator', secretKey: 'a-long-secret' });
    assert.doesNotMatch(brokers[0]!.homeFiles['conf/plain_acl.yml']!, /not-the-one/);
  }
  writeFileSync(file('plain_acl.yml'), '');
  assert.equal(access().account!.accessKey, 'switchlab');
  writeFileSync(file('plain_acl.yml'), text.replaceAll('a-long-secret', 'short'));
  assert.throws(access, /plain_acl\.yml:4: secretKey is too short\. A broker cannot start with this file/);
});
