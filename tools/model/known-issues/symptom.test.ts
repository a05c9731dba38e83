import assert from 'node:assert/strict';
import { test } from 'node:test';
import { symptomSchema } from './symptom.ts';

const place = { scenarios: ['lag-limit'], steps: ['the slave leaves'] };
const bare = { kind: 'timeout', id: ['a-wait'] };
const observed = { ...bare, fields: { backlog: 'sent' } };
const isValid = (symptom: object): boolean => symptomSchema.safeParse({ ...place, ...symptom }).success;

test('a symptom needs evidence even if it names its scenarios and steps', () => {
  assert.equal(isValid({ failure: [bare] }), false);
  assert.equal(isValid({ failure: [observed, bare] }), false);
  assert.equal(isValid({ failure: [{ ...bare, fields: {} }] }), false);
  assert.equal(isValid({ failure: [observed] }), true);
  assert.equal(isValid({ failure: [bare], log: 'a line' }), true);
});
