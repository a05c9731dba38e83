import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildLineUps } from './line-up.ts';

test("the name of a line-up, which is also its folder's, has no password of a program", () => {
  const lineUps = buildLineUps({
    olds: ['apache:4.9.7'],
    news: ['apache:5.3.3'],
    mixed: false,
    clients: ['program:shop --password hunter2'],
  });
  assert.match(lineUps.at(-1)!.name, /program:shop(?!.*hunter2)/);
});
