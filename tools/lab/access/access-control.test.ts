import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { propertiesText } from '../../base/text/properties-text.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { apacheTarget } from '../targets/apache.ts';
import { commandTarget } from '../targets/command.ts';
import { withAccessControl } from './access-control.ts';
import { maskSecrets } from '../../base/secrets.ts';

const broker = (version: string, config: Settings = {}) =>
  ({ role: 'broker', target: apacheTarget(version), config }) as const;

test("brokers get their release's kind of access control with one shared account, and NameServers get none", () => {
  const namesrv = { ...broker('5.3.3'), role: 'namesrv' } as const;
  const { processes, account } = withAccessControl([broker('4.9.7'), broker('5.3.3'), namesrv], true, []);
  const [old, young, apart] = processes;
  assert.equal(old!.config.aclEnable, true);
  assert.equal(old!.config.authenticationEnabled, undefined);
  assert.ok(old!.homeFiles['conf/plain_acl.yml']!.includes(account!.secretKey));
  assert.equal(young!.config.aclEnable, undefined);
  assert.ok(String(young!.config.initAuthenticationUser).includes(account!.secretKey));
  assert.deepEqual([young!.homeFiles, apart!.homeFiles, apart!.config], [{}, {}, {}]);
});

test('by default only brokers that enable access control get it, and clients sign as the configured user', () => {
  assert.equal(withAccessControl([broker('5.3.3')], false, []).account, null);
  const initAuthenticationUser = '{"username":"operator","password":"of his own"}';
  const { processes, account } = withAccessControl(
    [broker('5.3.3', { authenticationEnabled: true, initAuthenticationUser }), broker('5.3.3')],
    false,
    [],
  );
  assert.deepEqual(account, { accessKey: 'operator', secretKey: 'of his own' });
  assert.equal(processes[0]!.config.initAuthenticationUser, initAuthenticationUser);
  assert.equal(processes[0]!.config.authorizationEnabled, undefined);
  assert.deepEqual(processes[1]!.config, {});
});

test('a broker that will be upgraded gets the access control of both releases', () => {
  const { processes } = withAccessControl([broker('5.3.3')], true, [apacheTarget('4.9.7')]);
  const { aclEnable, authenticationEnabled } = processes[0]!.config;
  assert.deepEqual([aclEnable, authenticationEnabled], [true, true]);
});

test("clients sign with a target file's account, and its brokers get no extra settings", async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'target.yaml');
  writeFileSync(file, 'name: mine\nrelease: new\naccount: tools.yml\ncommands: { broker: [run] }\n');
  writeFileSync(path.join(folder.path, 'tools.yml'), "accessKey: operator\nsecretKey: 'of his own'\n");
  const { processes, account } = withAccessControl([{ ...broker('5.3.3'), target: commandTarget(file) }], false, []);
  assert.deepEqual([account, processes[0]!.config], [{ accessKey: 'operator', secretKey: 'of his own' }, {}]);
});

test('a malformed or inconsistent initAuthenticationUser is rejected without revealing it', () => {
  const secured = (initAuthenticationUser: string) =>
    broker('5.3.3', { authenticationEnabled: true, initAuthenticationUser });
  const users = ['{"username":"a","password":"geheim1"}', '{"username":"a","password":"geheim2"}'];
  for (const brokers of [[secured('{"username":"a","geheim1"}')], users.map(secured)])
    assert.throws(
      () => withAccessControl(brokers, false, []),
      ({ name, message }: Error) =>
        name === 'SetupError' && message.includes('initAuthenticationUser') && !message.includes('geheim'),
    );
});

test('secrets are masked in properties files and nested JSON, and other values are kept', () => {
  const settings = {
    initAuthenticationUser: '{"username":"a","password":"geh\\"eim"}',
    innerClientAuthenticationCredentials: '{"accessKey":"b", "secretKey" : 12345678}',
    objectStoreSecretKey: 'geheim and more',
    brokerName: 'secretKey',
    listenPort: 10911,
  };
  const text = maskSecrets(propertiesText(settings));
  assert.equal(
    text,
    `initAuthenticationUser={"username":"a","password":"***"}
innerClientAuthenticationCredentials={"accessKey":"***", "secretKey" : "***"}
objectStoreSecretKey=***
brokerName=secretKey
listenPort=10911
`,
  );
  for (const indent of [0, 1]) {
    const json = maskSecrets(JSON.stringify({ config: settings, deeper: JSON.stringify(settings) }, null, indent));
    assert.doesNotMatch(json, /eim|12345678/);
    const { config, deeper } = JSON.parse(json) as { config: Settings; deeper: string };
    assert.deepEqual([config.listenPort, (JSON.parse(deeper) as Settings).listenPort], [10911, 10911]);
  }
});
