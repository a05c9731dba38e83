import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../reference-impl/base/fast-check.fixture.ts';
import { deriveEdits } from './derive-edits.ts';
import { applyEdits, formatEdits, parseEdits, undeletedLines } from './edits.ts';

const none = parseEdits('');

test('every change that the format can express is found, however alike the lines are', async () => {
  const lines = (minLength: number) => fc.array(fc.constantFrom('}', '', 'a', 'b'), { minLength, maxLength: 8 });
  const number = fc.integer({ min: 1, max: 8 });
  const edits = fc.record({
    deleted: fc.array(number, { maxLength: 3 }).map((all) => new Set(all)),
    inserted: fc.array(fc.tuple(number, lines(1)), { maxLength: 3 }).map((all) => new Map(all)),
  });
  await fc.assert(
    fc.property(lines(8), edits, edits, (release, first, second) => {
      const wanted = undeletedLines(applyEdits(release, [first, second]));
      const derived = formatEdits(deriveEdits(applyEdits(release, [first]), wanted, none)!);
      assert.deepEqual(undeletedLines(applyEdits(release, [first, parseEdits(derived)])), wanted);
    }),
  );
});

test('a new method is inserted whole', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => ['/**', ` * ${name}`, ' */', `${name}() {`, '}', '']);
  const derived = deriveEdits(applyEdits([...a!, ...c!], []), [...a!, ...b!, ...c!], none);
  assert.deepEqual(derived?.inserted, new Map([[6, b]]));
});

test('the lines of an earlier patch are neither removed nor split', () => {
  const before = applyEdits(['a', 'b'], [parseEdits('@after 1\nx\ny\n')]);
  assert.equal(deriveEdits(before, ['a', 'x', 'b'], none), undefined);
  assert.equal(deriveEdits(before, ['a', 'x', 'new', 'y', 'b'], none), undefined);
});
