import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { silentLog } from '../../base/log.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { createRemotingServer } from '../../remoting/server.ts';
import { topicFields } from '../slave/operator-changes.fixture.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

test('a blank name is refused as blank', async () => {
  await using broker = await startTestBroker('new');
  const { remark } = await broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields(' '));
  assert.equal(remark, 'The specified topic is blank.');
});

test('release 5 confirms a new topic only after a slow NameServer has registered it', async (t) => {
  const namesrv = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  let isRegistered = false;
  namesrv.handle(RequestCode.REGISTER_BROKER, async ({ body }) => {
    if (!body?.includes('"Orders"')) return { code: 0 };
    await delay(300);
    isRegistered = true;
    return { code: 0 };
  });
  await namesrv.start();
  t.after(() => namesrv.stop());
  await using broker = await startTestBroker('new', { namesrvAddr: `127.0.0.1:${namesrv.port}` });
  assert.equal((await broker.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Orders'))).code, 0);
  assert.ok(isRegistered);
});
