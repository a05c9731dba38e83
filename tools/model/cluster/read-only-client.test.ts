import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { createRemotingServer } from '../../../reference-impl/remoting/server.ts';
import { ReadOnlyClient, type ReadOnlyClientOptions } from './read-only-client.ts';
import { readOnlyRequests } from './requests.ts';

async function site(t: TestContext, options: Partial<ReadOnlyClientOptions> = {}) {
  const reached: number[] = [];
  let open = 0;
  let openMost = 0;
  const log = silentLog;
  const server = createRemotingServer({ release: 'new', log, bindAddress: '127.0.0.1', port: 0 });
  for (const code of Object.values(RequestCode))
    server.handle(code, async () => {
      reached.push(code);
      openMost = Math.max(openMost, ++open);
      await new Promise(setImmediate);
      open--;
      return { code: 0 };
    });
  await server.start();
  const client = new ReadOnlyClient({ account: null, tls: null, perSecond: 10_000, ...options });
  t.after(async () => {
    await client[Symbol.asyncDispose]();
    await server.stop();
  });
  const address = `127.0.0.1:${server.port}`;
  const ask = (code: number) => client.remoting.invoke(address, { code }, 1000);
  return { client, address, ask, reached, openMost: () => openMost };
}

test('only allow-listed requests reach a server, one at a time', async (t) => {
  const { client, address, ask, reached, openMost } = await site(t);
  client.admit([address]);
  const answers = await Promise.allSettled(Object.values(RequestCode).map(ask));
  const listed = readOnlyRequests.map(({ code }) => code);
  assert.equal(answers.filter(({ status }) => status === 'fulfilled').length, listed.length);
  assert.deepEqual(new Set(reached), new Set<number>(listed));
  assert.equal(openMost(), 1);
  await assert.rejects(client.remoting.invokeOneway(address, { code: RequestCode.HEART_BEAT }, 1000));
  await assert.rejects(client.remoting.connect(address, 1000));
});

test('every allow-listed request has a GET or VIEW name', () => {
  for (const { code } of readOnlyRequests) {
    const [name] = Object.entries(RequestCode).find(([, known]) => known === code)!;
    assert.match(name, /^(CONTROLLER_)?GET_|^VIEW_/);
  }
});

test('the client rejects an address that neither the user nor the cluster has named', async (t) => {
  const { ask, reached } = await site(t);
  await assert.rejects(ask(RequestCode.GET_BROKER_CONFIG), /neither the user nor the cluster named/);
  assert.deepEqual(reached, []);
});

test('the client limits the number of requests per second', async (t) => {
  const { client, address, ask } = await site(t, { perSecond: 100 });
  client.admit([address]);
  const begunMs = performance.now();
  await Promise.all(Array.from({ length: 11 }, () => ask(RequestCode.GET_BROKER_CONFIG)));
  assert.ok(performance.now() - begunMs >= 99);
});
