import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseFastjson } from '../../base/fastjson.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

test('cold data thresholds are reported until they are removed', async () => {
  await using lab = await startTestBroker('new');
  const shown = async () => {
    const { configTable } = parseFastjson((await lab.ask(2003)).body!.toString()) as { configTable: object };
    return configTable;
  };
  assert.deepEqual(await lab.ask(2001, {}, 'G=5\nH = 70\nI=many\n').then(({ code }) => code), 0);
  assert.deepEqual(await shown(), { G: 5, H: 70 });
  assert.deepEqual(await lab.ask(2002, {}, 'G').then(({ code }) => code), 0);
  assert.deepEqual(await shown(), { H: 70 });
});

test('the commit log read-ahead mode accepts only 0 and 1', async () => {
  await using lab = await startTestBroker('new');
  const set = async (mode: string) => {
    const { code, remark } = await lab.ask(2004, { READ_AHEAD_MODE: mode });
    return [code, remark];
  };
  assert.deepEqual(await set('1'), [0, 'set commitlog readahead mode success, mode: 1']);
  assert.match((await lab.ask(26)).body!.toString(), /^dataReadAheadEnable=false$/m);
  assert.deepEqual(await set('2'), [29, 'set commitlog readahead mode param value error']);
  assert.deepEqual(await set('x'), [1, 'set commitlog readahead mode failed']);
});
