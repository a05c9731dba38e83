import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { onlyInFullRun } from '../../base/full-run.fixture.ts';
import { listedKeyUses } from '../../config/key-use.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeSingleFrame, readGolden } from '../../remoting/golden.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { clientRows } from './live-settings/clients.fixture.ts';
import { controllerRows } from './live-settings/controller.fixture.ts';
import { metricsRows } from './live-settings/metrics.fixture.ts';
import { namesrvRows } from './live-settings/namesrv.fixture.ts';
import { pendingRows } from './live-settings/pending.fixture.ts';
import { popRows } from './live-settings/pops.fixture.ts';
import { pullRows } from './live-settings/pulls.fixture.ts';
import { queryRows } from './live-settings/queries.fixture.ts';
import { replicaRows } from './live-settings/replicas.fixture.ts';
import { retentionRows } from './live-settings/retention.fixture.ts';
import {
  type SettingCase,
  sharedBroker,
  stopSharedBrokers,
  updateSettings,
} from './live-settings/setting-case.fixture.ts';
import { sendRows } from './live-settings/sends.fixture.ts';
import { storageSettingCases } from './live-settings/storage.fixture.ts';

after(stopSharedBrokers);

const rows: readonly SettingCase[] = [
  ...sendRows,
  ...pullRows,
  ...clientRows,
  ...queryRows,
  ...popRows,
  ...pendingRows,
  ...replicaRows,
  ...storageSettingCases,
  ...namesrvRows,
  ...controllerRows,
  ...retentionRows,
  ...metricsRows,
];

const keysOf = (lines: string) => Array.from(lines.matchAll(/^\w+/gm), ([key]) => key);

async function linesNow(lab: TestBroker, keys: readonly string[]): Promise<string> {
  const shown = (await lab.ask(RequestCode.GET_BROKER_CONFIG)).body!.toString();
  return keys.map((key) => new RegExp(`^${key}=.*$`, 'm').exec(shown)![0]).join('\n');
}

for (const { at = 'new', given = '', set, look, before, now } of rows) {
  const options = at === 'small' ? onlyInFullRun : {};
  test(`${at}: ${set.replaceAll('\n', ', ')} takes effect without a restart`, options, async () => {
    const lab = await sharedBroker(at);
    const earlier = await linesNow(lab, [...keysOf(given), ...keysOf(set)]);
    const change = async (lines: string) => {
      const answer = await updateSettings(lab, lines);
      assert.equal(answer.code, 0, answer.remark ?? '');
    };
    try {
      await change(given);
      assert.deepEqual(await look(lab), before);
      await change(set);
      assert.deepEqual(await look(lab), now);
    } finally {
      await change(earlier);
    }
  });
}

test('every key that can change at runtime has a test case', () => {
  const tried = new Set(rows.flatMap(({ set }) => keysOf(set)));
  const live = listedKeyUses.flatMap(([key, use]) => (use === 'live' ? [key] : []));
  assert.deepEqual(
    live.filter((key) => !tried.has(key)),
    [],
  );
});

const refused: readonly (readonly [line: string, reason: RegExp])[] = [
  ['brokerName=other', /brokerName cannot change while the broker runs/],
  ['mappedFileSizeCommitLog=4096', /mappedFileSizeCommitLog cannot change/],
  ['messageDelayLevel=1s', /messageDelayLevel cannot change/],
  ['transientStorePoolEnable=true', /transientStorePoolEnable is not built: this broker writes through/],
  ['authenticationEnabled=true', /authenticationEnabled cannot change/],
];
for (const [line, reason] of refused) {
  test(`an update with ${line} is refused with the key's name, and its other lines are not applied`, async () => {
    const lab = await sharedBroker('new');
    const answer = await updateSettings(lab, `regionId=R9\n${line}`);
    assert.equal(answer.code, 1);
    assert.match(answer.remark!, reason);
    assert.equal((await lab.send('T')).extFields!.MSG_REGION, 'DefaultRegion');
  });
}

test('an update may contain keys that are ignored by design, and unchanged values of fixed keys', async () => {
  const lab = await sharedBroker('new');
  const answer = await updateSettings(
    lab,
    'sendMessageThreadPoolNums=9\nbrokerName=broker-a\ntransientStorePoolEnable=false',
  );
  assert.equal(answer.code, 0, answer.remark ?? '');
});

const shownKeys = (lines: string) => Array.from(lines.matchAll(/^[^=\n]+(?==)/gm), String).sort();
const shown = async (lab: TestBroker) => String((await lab.ask(RequestCode.GET_BROKER_CONFIG)).body);

for (const { release, version } of [
  { release: 'old', version: '4.9.7' },
  { release: 'new', version: '5.3.3' },
] as const) {
  test(`${release}: getBrokerConfig shows the keys that ${version} shows`, async () => {
    const recorded = readGolden(`remoting/captured-${version}.json`).find(({ name }) => name.startsWith('26-'))!;
    const real = String(decodeSingleFrame(Buffer.from(recorded.responseHex!, 'hex')).body);
    // Override any values from the environment.
    await using lab = await startTestBroker(release, { namesrvAddr: '', rocketmqHome: '' });
    // The recorded broker had these keys in its config file.
    const set = ['namesrvAddr', 'rocketmqHome', 'storePathCommitLog'];
    assert.deepEqual([...shownKeys(await shown(lab)), ...set].sort(), shownKeys(real));
    assert.match(await shown(lab), /^bitMapLengthConsumeQueueExt=112$/m);
  });
}

test('keys from the config file are shown and saved, and unset keys are not', async (t) => {
  const file = join(temporaryFolder(t), 'broker.conf');
  writeFileSync(file, 'haMasterAddress=\nuserCacheMaxNum=7\nunheardOf=1\n');
  await using lab = await startTestBroker('new', { brokerConfigPath: file, userCacheMaxNum: 7 });
  assert.equal((await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'regionId=R2')).code, 0);
  const written = readFileSync(file, 'latin1');
  for (const text of [await shown(lab), written]) {
    assert.match(text, /^haMasterAddress=$/m);
    assert.match(text, /^userCacheMaxNum=7$/m);
    assert.match(text, /^unheardOf=1$/m);
    assert.match(text, /^regionId=R2$/m);
    assert.doesNotMatch(text, /^readOnlyCommitLogStorePaths=/m);
  }
});
