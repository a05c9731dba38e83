import assert from 'node:assert/strict';
import { test } from 'node:test';
import { millisecondsFromEnv } from './env-settings.ts';

test('a SWITCHLAB_*_MS variable must be unset or a whole number of milliseconds', (t) => {
  const read = (text: string) => {
    process.env.SWITCHLAB_EXAMPLE_MS = text;
    return millisecondsFromEnv('SWITCHLAB_EXAMPLE_MS', 50);
  };
  t.after(() => delete process.env.SWITCHLAB_EXAMPLE_MS);
  assert.deepEqual([millisecondsFromEnv('SWITCHLAB_EXAMPLE_MS'), read(''), read('50')], [undefined, undefined, 50]);
  for (const text of ['49', '60.5', 'soon'])
    assert.throws(() => read(text), {
      code: 'COMMAND_LINE_INVALID',
      message: `SWITCHLAB_EXAMPLE_MS=${text} is not a time of at least 50 ms.`,
    });
});
