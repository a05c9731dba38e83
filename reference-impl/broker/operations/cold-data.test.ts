import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFastjson } from '../../base/fastjson.ts';
import { startTestBroker } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

test('cold data thresholds are reported until they are removed', async () => {
  await using lab = await startTestBroker('new');
  const shown = async () => {
    const { configTable } = parseFastjson(
      (await lab.ask(RequestCode.GET_COLD_DATA_FLOW_CTR_INFO)).body!.toString(),
    ) as { configTable: object };
    return configTable;
  };
  assert.deepEqual(
    await lab.ask(RequestCode.UPDATE_COLD_DATA_FLOW_CTR_CONFIG, {}, 'G=5\nH = 70\nI=many\n').then(({ code }) => code),
    0,
  );
  assert.deepEqual(await shown(), { G: 5, H: 70 });
  assert.deepEqual(await lab.ask(RequestCode.REMOVE_COLD_DATA_FLOW_CTR_CONFIG, {}, 'G').then(({ code }) => code), 0);
  assert.deepEqual(await shown(), { H: 70 });
});

test('the commit log read-ahead mode accepts only 0 and 1', async () => {
  await using lab = await startTestBroker('new');
  const set = async (mode: string) => {
    const { code, remark } = await lab.ask(RequestCode.SET_COMMITLOG_READ_MODE, { READ_AHEAD_MODE: mode });
    return [code, remark];
  };
  assert.deepEqual(await set('1'), [0, 'set commitlog readahead mode success, mode: 1']);
  assert.match((await lab.ask(RequestCode.GET_BROKER_CONFIG)).body!.toString(), /^dataReadAheadEnable=false$/m);
  assert.deepEqual(await set('2'), [29, 'set commitlog readahead mode param value error']);
  assert.deepEqual(await set('x'), [1, 'set commitlog readahead mode failed']);
});
