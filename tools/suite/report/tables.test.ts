import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseYaml } from '../../base/input/yaml-file.ts';
import { compatibilityTableSchema, durationsTableSchema, requirementsTableSchema } from './tables.ts';

const families = `- family: CTL-BRK
  about: brokers
  requirements:
    - id: CTL-BRK-16
      page: a page
      text: a promise
`;

test('quoted numbers are parsed as numbers, and a file without entries is an empty table', () => {
  assert.deepEqual(parseYaml("tuned: { a: '1.5', b: 2 }", durationsTableSchema, 'x'), { tuned: { a: 1.5, b: 2 } });
  assert.deepEqual(parseYaml('# nothing\n', durationsTableSchema, 'x'), {});
});

test('an error in a table is reported with its line', () => {
  const refused = (read: () => unknown, message: RegExp) =>
    assert.throws(read, (thrown) => {
      assert.match((thrown as Error).message, message);
      return true;
    });
  const requirements = (from: string, to: string) => () =>
    parseYaml(families.replace(from, to), requirementsTableSchema, 'x');
  refused(
    requirements('CTL-BRK-16', 'BRK-16'),
    /^x:4 \[0\]\.requirements\[0\]\.id: "BRK-16" is not a valid requirement/,
  );
  refused(
    requirements('page:', 'pages:'),
    /x:5 \[0\]\.requirements\[0\]: has unknown keys: pages \(did you mean page\?\)/,
  );
  refused(requirements('a promise', '[]'), /^x:6 \[0\]\.requirements\[0\]\.text: must be a text, not a list$/);
  refused(
    () => parseYaml('cells: []', compatibilityTableSchema, 'x'),
    /x:1 brokers: must be a mapping, but is missing/,
  );
});
