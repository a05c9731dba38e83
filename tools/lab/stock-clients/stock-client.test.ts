import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Inconclusive, SetupError, Unsupported } from '../../base/errors.ts';
import { prepareIfToolsInstalled } from './stock-client.ts';

test('a client whose build tools are missing is unsupported, and the error names the tools', async () => {
  const never = () => assert.fail('it was prepared');
  await assert.rejects(prepareIfToolsInstalled('go', ['node', 'no-such-go'], never), (thrown) => {
    return thrown instanceof Unsupported && thrown.message.includes('go cannot run') && !/no node/.test(thrown.message);
  });
});

test('a failing build tool makes the result inconclusive', async () => {
  const failing = async () => {
    throw new SetupError('Maven could not fetch it');
  };
  await assert.rejects(prepareIfToolsInstalled('java', ['node'], failing), Inconclusive);
  assert.equal(await prepareIfToolsInstalled('java', ['node'], async () => 7), 7);
});
