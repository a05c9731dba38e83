import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { file } from './cluster.fixture.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { diagnose } from '../diagnose.ts';
import { renderGithub } from '../output/render-machine.ts';
import { settingText } from '../../../model/deployment/shown.ts';
import { maskSecretsInMessage } from '../../../base/secrets.ts';

const settings = {
  initAuthenticationUser: '{"username":"operator","password":"hidden-word"}',
  objectStoreSecretKey: 'hidden-word',
};
/** Typical ways in which users mangle a line. */
const damaged: readonly ((key: string, value: string) => string)[] = [
  (key, value) => `${key}=${value} # mine`,
  (key, value) => `${key}="${value}"`,
  (key, value) => `${key}=${value.replaceAll('"', '“')}`,
  (key, value) => `${key}=${value.replaceAll('"', String.raw`\"`)}`,
  (key, value) => `${key}=${value.replace('hid', String.raw`hi\d`)}`,
  (key, value) => `${key}=\u00a0${value}`,
  (key, value) => `${key}＝${value}`,
  (key, value) => `export ${key}=${value}`,
  (key, value) => `listenPort=10911 ${key}=${value}`,
  (key, value) => `brokerName=a;${key}=${value}`,
  (key, value) => `brokerName=a\\\n${key}=${value}`,
  (key, value) => `${key}=${value.replace('{', '{\n')}`,
];

test('no finding shows a secret, however its line is damaged', () => {
  let findings = 0;
  for (const [key, value] of Object.entries(settings))
    for (const damage of damaged) {
      const text = damage(key, value);
      const more = parseProperties(Buffer.from(text).toString('latin1'), 'broker.conf');
      for (const finding of diagnose(new Deployment([file('broker.conf', 'broker', {}, { more })]))) {
        findings++;
        assert.doesNotMatch(JSON.stringify([finding.text, finding.about]), /den-word/, text);
      }
    }
  assert.ok(findings > damaged.length);
});

test('credentials in JVM options, in URLs and under keys such as pwd are masked', () => {
  assert.equal(maskSecretsInMessage('-Da.accessKey=hidden-word -Db=1'), '-Da.accessKey=**** -Db=1');
  assert.equal(maskSecretsInMessage('= http://me:hidden-word@10.0.0.1:9876'), '= http://me:****@10.0.0.1:9876');
  assert.equal(settingText('db.pwd', 'hidden-word'), 'db.pwd = ****');
});

test('annotations for GitHub have no control characters', () => {
  const findings = diagnose(new Deployment([file('broker\x1b[31m.conf', 'broker', { listenPort: 'x' })]));
  assert.match(renderGithub(findings), /file=broker\\u001b\[31m\.conf/);
  assert.doesNotMatch(renderGithub(findings), /(?!\n)\p{Cc}/u);
});
