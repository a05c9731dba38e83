import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { silentLog } from '../base/log.ts';
import { brokerConfig, brokerFileKeys } from './broker.ts';
import { controllerConfig } from './controller.ts';
import { controllerKeys } from './keys/controller.ts';
import { createLiveConfig } from './live.ts';
import { parseProperties, readProperties } from './properties.ts';

const folder = mkdtempSync(join(tmpdir(), 'live-'));
after(() => rmSync(folder, { recursive: true }));

test('an update replaces the frozen configuration and is persisted to the file', () => {
  const file = join(folder, 'controller.properties');
  const live = createLiveConfig(controllerKeys, 'new', controllerConfig(), file, silentLog);
  const before = live.current;
  live.update(parseProperties('enableElectUncleanMaster=true\ncontrollerStorePath=/data/raft\n', 'request'));
  assert.equal(before.enableElectUncleanMaster, false);
  assert.equal(live.current.enableElectUncleanMaster, true);
  assert.ok(Object.isFrozen(live.current));
  const stored = Object.fromEntries(readProperties(file).map(({ key, value }) => [key, value]));
  assert.equal(stored.enableElectUncleanMaster, 'true');
  assert.equal(stored.controllerStorePath, '/data/raft');
});

test('backslashes and non-ASCII characters survive being persisted by an update', () => {
  const file = join(folder, 'damaged.properties');
  const live = createLiveConfig(controllerKeys, 'new', controllerConfig(), file, silentLog);
  live.update(parseProperties(String.raw`controllerStorePath=C:\\new\u00fc`, 'request'));
  assert.equal(live.current.controllerStorePath, 'C:\\newü');
  const stored = Object.fromEntries(readProperties(file).map(({ key, value }) => [key, value]));
  assert.equal(stored.controllerStorePath, 'C:\\newü');
});

test('an update with an invalid value changes nothing', () => {
  const live = createLiveConfig(controllerKeys, 'new', controllerConfig(), '', silentLog);
  live.update(parseProperties('electMasterMaxRetryCount=many\n', 'request'));
  assert.equal(live.current.electMasterMaxRetryCount, 3);
});

test('an update takes effect even if the file cannot be written', () => {
  const noFolder = join(folder, 'a-file');
  writeFileSync(noFolder, '');
  const live = createLiveConfig(controllerKeys, 'new', controllerConfig(), join(noFolder, 'read-only.conf'), silentLog);
  live.update(parseProperties('enableElectUncleanMaster=true\n', 'request'));
  assert.equal(live.current.enableElectUncleanMaster, true);
});

test('an update preserves keys in the file that belong to another release or role', () => {
  const file = join(folder, 'prepared.conf');
  writeFileSync(file, 'enableControllerMode=true\ncontrollerAddr=ctl-1:9878\nunheardOf=1\n');
  const live = createLiveConfig(brokerFileKeys, 'old', brokerConfig('old'), file, silentLog);
  live.update(parseProperties('brokerPermission=4\n', 'request'));
  const stored = Object.fromEntries(readProperties(file).map(({ key, value }) => [key, value]));
  const { enableControllerMode, controllerAddr, unheardOf, brokerPermission } = stored;
  assert.deepEqual(
    [enableControllerMode, controllerAddr, unheardOf, brokerPermission],
    ['true', 'ctl-1:9878', '1', '4'],
  );
});

test('the configuration text is sorted, unescaped, and includes unknown keys from the file', () => {
  const file = join(folder, 'other.conf');
  writeFileSync(file, 'zzz=1\naaa=2\n');
  const text = createLiveConfig(controllerKeys, 'new', controllerConfig(), file, silentLog).text();
  const keys = text.match(/^\w+/gm)!;
  assert.deepEqual(keys, keys.toSorted());
  assert.match(text, /^aaa=2$/m);
  assert.match(text, /^configBlackList=configBlackList;configStorePath$/m);
  assert.ok(!existsSync(`${file}.bak`));
  assert.equal(readFileSync(file, 'utf8'), 'zzz=1\naaa=2\n');
});
