import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fillCommandLine } from './command-line.ts';

test('each value in a shell command is quoted as one argument', () => {
  const line = fillCommandLine("mkdir -p {store}.kept && cp -a '{store}'/. {home}/", {
    store: '/my store;x',
    home: '$ROCKETMQ_HOME',
  });
  assert.equal(line, "mkdir -p '/my store;x'.kept && cp -a '/my store;x'/. $ROCKETMQ_HOME/");
});
