import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readYaml } from './yaml.ts';

const file = new URL('../../golden/acl/yaml-scalars-4.9.7.json', import.meta.url);
const recorded = JSON.parse(readFileSync(file, 'utf8')) as readonly { yaml: string; text: string | null }[];

test('with asValues, scalars are converted as in 4.9.7', () => {
  assert.ok(recorded.length > 40);
  for (const { yaml, text } of recorded)
    assert.deepEqual(readYaml('a.yml', `key: ${yaml}\n`, { asValues: true }), { key: text }, yaml);
});

test('without asValues, scalars keep their literal text', () => {
  const read = readYaml('a.yml', 'a: 0123\nb: [yes, ~, "null", 1.0]\nc: &c {d: 1_0}\ne:\n  <<: *c\n', {
    asValues: false,
  });
  assert.deepEqual(read, { a: '0123', b: ['yes', null, 'null', '1.0'], c: { d: '1_0' }, e: { d: '1_0' } });
  assert.equal(readYaml('a.yml', '# nothing\n', { asValues: false }), null);
});

test('a YAML error gives the file and line, but none of the content', () => {
  for (const text of [
    'a: 1\nsecretKey: "hidden1\n',
    'a: 1\nb:\n\t- hidden1: ]\n',
    'a: 1\na: hidden1\n',
    'a: &x [*x, *hidden1]\n',
  ])
    assert.throws(
      () => readYaml('conf/a.yml', text, { asValues: false }),
      (thrown: Error) => /^conf\/a\.yml(:\d)? is no YAML: [a-z ,]+\.$/.test(thrown.message),
      text,
    );
});
