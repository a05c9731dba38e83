import assert from 'node:assert/strict';
import { test } from 'node:test';
import { responseFaults } from './exchanges.ts';
import { readRequestTable, requestTableMistake } from './request-table.ts';

const headings = ['request', 'code', 'with', 'response'];

function faultsOf(code: string, response: string, seen: object) {
  const [exchange] = readRequestTable([headings, ['GET_MAX_OFFSET', code, '', response]]);
  return responseFaults(exchange!, { code: 0, remark: null, extFields: null, body: null, ...seen } as never);
}

test('a row overrides and removes the shared fields, until the next shared row replaces them', () => {
  const requests = readRequestTable([
    headings,
    ['every request', '', 'topic: A, queueId: 0', ''],
    ['GET_MAX_OFFSET', 'SUCCESS', 'topic: null, queueId: 1', ''],
    ['every request', '', 'group: g', ''],
    ['GET_MIN_OFFSET', 'refused', 'body: {list: [1]}', ''],
  ]).map(({ request }) => request);
  assert.deepEqual(requests, [
    { code: 30, extFields: { queueId: '1' } },
    { code: 31, extFields: { group: 'g' }, body: Buffer.from('{"list":[1]}') },
  ]);
});

test('a mistake in the table names its row', () => {
  const mistake = (...row: string[]) => requestTableMistake([headings, row]);
  assert.match(mistake('GET_MAX_OFSET', 'SUCCESS', '', '')!, /^Row 1: .*GET_MAX_OFFSET/);
  assert.match(mistake('GET_MAX_OFFSET', 'constructor', '', '')!, /^Row 1: RocketMQ has no code/);
  assert.match(mistake('GET_MAX_OFFSET', 'SUCCESS', 'topic: [', '')!, /^Row 1, with/);
  assert.match(mistake('every request', '', 'topic: A', '')!, /no request/);
  assert.match(requestTableMistake([['GET_MAX_OFFSET']])!, /headings/);
  assert.equal(mistake('GET_MAX_OFFSET', 'refused', '', ''), null);
});

test('a response must have the code, the named fields and no further items in a list', () => {
  const seen = { extFields: { offset: '5' }, body: Buffer.from('{"set":[1,2],"table":{0:7}}') };
  assert.deepEqual(faultsOf('SUCCESS', 'offset: 5, set: [1, 2], table: {0: 7, 1: null}', seen), []);
  assert.deepEqual(faultsOf('SUCCESS', 'offset: null, set: [1], table: {0: 8}, other: {}', seen), [
    'offset is "5", not absent',
    'set is [1,2], not [1]',
    'table.0 is "7", not "8"',
    'other is absent, not {}',
  ]);
  const long = { body: Buffer.from('{"table":{0:9223372036854775807}}') };
  assert.deepEqual(faultsOf('SUCCESS', 'table: {0: 5}', long), ['table.0 is "9223372036854775807", not "5"']);
  assert.deepEqual(faultsOf('refused', '', seen), ['the code is SUCCESS, not a refusal']);
  assert.deepEqual(faultsOf('refused', '', { code: 29 }), []);
  assert.deepEqual(faultsOf('SUCCESS', '', { code: 17, remark: 'no' }), [
    'the code is TOPIC_NOT_EXIST (no), not SUCCESS',
  ]);
});
