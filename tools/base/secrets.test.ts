import assert from 'node:assert/strict';
import { test } from 'node:test';
import { propertiesText } from './text/properties-text.ts';
import { maskSecrets, maskedSettingValue, maskLogLine } from './secrets.ts';

const key = 'innerClientAuthenticationCredentials';
const values = [
  `{'accessKey':'a','secretKey':'hidden'}`,
  `{accessKey:"a",secretKey:"it's hidden"}`,
  `{"accessKey":"a","sk":"hidden"}`,
  `{"secretKey":"*hidden"}`,
  `{"a":{"b":"hidden"}}`,
  `{"accessKey":"a",/* c */"secretKey":["hidden"]}`,
  String.raw`{"secret\u004bey":"hidden"}`,
  'hidden',
];

test('a value is masked by its key, whatever its syntax, in a file and in JSON', () => {
  for (const name of [key, 'initAuthenticationUser', 'ossAccessKey', 'socksProxyConfig', 'db.pwd'])
    for (const value of values) {
      const settings = { [name]: value, listenPort: 10911 };
      const json = maskSecrets(
        JSON.stringify({ settings, file: propertiesText(settings), deeper: JSON.stringify(settings) }),
      );
      const all = [maskedSettingValue(name, value), maskSecrets(propertiesText(settings)), json];
      assert.doesNotMatch(all.join(), /hidden/, `${name}=${value}`);
      assert.equal((JSON.parse(json) as { settings: typeof settings }).settings.listenPort, 10911);
    }
});

test('a secret is masked in every properties syntax, and the next line is kept', () => {
  const lines = [
    `  ${key} = hidden`,
    `${key} hidden`,
    `${key}:hidden`,
    `#${key}=hidden`,
    `${key}={'accessKey':'a',\\\n  'x':'hidden'}`,
    `${key}=a\\\r\n  hidden`,
  ];
  for (const line of lines)
    assert.match(maskSecrets(`${line}\nbrokerName=a\n`), /^[^\n]*\*\*\*\nbrokerName=a\n$/, line);
  for (const line of [...lines, `# in C:\\\n${key}=hidden`]) assert.doesNotMatch(maskSecrets(line), /hidden/, line);
});

test('patterns catch secrets that have no key of their own', () => {
  const lines = [
    `INFO main - ${key}={'accessKey':'a','secretKey':'hidden'}`,
    `{"password":"it's hidden`,
    String.raw`got {\"password\":\"hidden\"}`,
    'url=http://me:hidden@10.0.0.1',
    'options=-Dtls.server.keyPassword=hidden -Da=1',
  ];
  for (const line of lines) assert.doesNotMatch(maskSecrets(line), /hidden/, line);
});

test('a log line is cut where a secret without a clear end begins, and harmless lines are unchanged', () => {
  const lines = [
    'Authorization: Bearer hidden',
    'header Bearer hidden',
    'mqadmin updateAclConfig --accessKey a --secretKey hidden',
    'mqadmin updateAclConfig -a a -s hidden',
    'mqadmin createUser -u a -p hidden',
    '密码：hidden',
    'password=my hidden',
    '{"Authorization":"Basic hidden"}',
    'apiKey="hidden"',
    'redis://:hidden@cache',
    'http://me:p@hidden@proxy',
    '-Dagent.authentication=hidden',
  ];
  for (const line of lines) assert.match(maskLogLine(`failed: ${line}`), /^failed: (?!.*hidden).*\*{4}/, line);
  for (const line of ['No accessKey is configured', 'mqadmin clusterList -n mq:9876'])
    assert.equal(maskLogLine(line), line);
});
