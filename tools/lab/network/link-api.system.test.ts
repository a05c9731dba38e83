import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { reservePort } from '../machine/ports.ts';
import { onBothServers } from './both-servers.fixture.ts';

interface Answer {
  readonly status: number;
  readonly body: unknown;
}

onBothServers('the API', (url) => {
  let listen: string;
  before(async () => {
    listen = `127.0.0.1:${await reservePort()}`;
  });

  async function ask(method: string, path: string, body?: unknown, headers = {}): Promise<Answer> {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const response = await fetch(`${url()}${path}`, { method, headers, ...(body === undefined ? {} : { body: text }) });
    const answer = await response.text();
    // Toxiproxy's responses include a stray `Logger` field, which is always empty.
    const json = (): unknown => JSON.parse(answer, (key, value: unknown) => (key === 'Logger' ? undefined : value));
    return { status: response.status, body: /^[{[]/.test(answer) ? json() : null };
  }

  const upstream = '127.0.0.1:1';
  const error = (status: number, text: string) => ({ status, body: { error: text, status } });

  test('the API creates, lists, updates and deletes proxies', async () => {
    const proxy = { name: 'a', listen, upstream, enabled: true, toxics: [] };
    assert.deepEqual(await ask('POST', '/proxies', { name: 'a', listen, upstream }), { status: 201, body: proxy });
    assert.deepEqual(await ask('GET', '/proxies'), { status: 200, body: { a: proxy } });
    assert.deepEqual(await ask('POST', '/proxies', { name: 'a', upstream }), error(409, 'proxy already exists'));
    const inUse = error(500, `listen tcp ${listen}: bind: address already in use`);
    assert.deepEqual(await ask('POST', '/proxies', { name: 'b', listen, upstream }), inUse);
    const off = { ...proxy, name: 'b', enabled: false };
    assert.deepEqual(await ask('POST', '/proxies', { name: 'b', listen, upstream, enabled: false }), {
      status: 201,
      body: off,
    });
    assert.deepEqual(await ask('PATCH', '/proxies/b', { enabled: true }), inUse);
    assert.deepEqual(await ask('POST', '/proxies/a', { enabled: false }), {
      status: 200,
      body: { ...proxy, enabled: false },
    });
    assert.deepEqual(await ask('PATCH', '/proxies/b', { enabled: true }), {
      status: 200,
      body: { ...off, enabled: true },
    });
    assert.equal((await ask('DELETE', '/proxies/b')).status, 204);
    assert.deepEqual(await ask('DELETE', '/proxies/b'), error(404, 'proxy not found'));
    assert.deepEqual(await ask('POST', '/populate', [{ name: 'a', listen, upstream }]), {
      status: 201,
      body: { proxies: [{ ...proxy, enabled: false }] },
    });
    assert.equal((await ask('DELETE', '/proxies/a')).status, 204);
  });

  test('the API creates, lists, updates and deletes toxics', async () => {
    await ask('POST', '/proxies', { name: 't', listen, upstream });
    const slow = { name: 'latency_downstream', type: 'latency', stream: 'downstream', toxicity: 1 };
    const latency = { ...slow, attributes: { latency: 5, jitter: 0 } };
    const toxics = '/proxies/t/toxics';
    assert.deepEqual(await ask('POST', toxics, { type: 'latency', attributes: { latency: 5 } }), {
      status: 200,
      body: latency,
    });
    assert.deepEqual(await ask('POST', toxics, { type: 'latency' }), error(409, 'toxic already exists'));
    const cut = { name: 'cut', type: 'timeout', stream: 'upstream', toxicity: 0.5, attributes: { timeout: 0 } };
    await ask('POST', toxics, cut);
    assert.deepEqual(await ask('GET', toxics), { status: 200, body: [cut, latency] });
    assert.deepEqual(await ask('POST', `${toxics}/cut`, { attributes: { timeout: 9 } }), {
      status: 200,
      body: { ...cut, attributes: { timeout: 9 } },
    });
    assert.equal((await ask('DELETE', `${toxics}/cut`)).status, 204);
    assert.deepEqual(await ask('GET', `${toxics}/cut`), error(404, 'toxic not found'));
    assert.equal((await ask('POST', '/reset')).status, 204);
    assert.deepEqual(await ask('GET', toxics), { status: 200, body: [] });
    assert.equal((await ask('DELETE', '/proxies/t')).status, 204);
  });

  test("the API rejects invalid requests with Toxiproxy's status codes", async () => {
    await ask('POST', '/proxies', { name: 'r', listen, upstream });
    assert.deepEqual(await ask('POST', '/proxies', { upstream }), error(400, 'missing required field: name'));
    assert.deepEqual(
      await ask('POST', '/proxies', { name: 'x', listen }),
      error(400, 'missing required field: upstream'),
    );
    const toxics = '/proxies/r/toxics';
    assert.deepEqual(await ask('POST', toxics, { type: 'nope' }), error(400, 'invalid toxic type'));
    const noStream = 'stream was invalid, can be either upstream or downstream';
    assert.deepEqual(await ask('POST', toxics, { type: 'latency', stream: 'sideways' }), error(400, noStream));
    const wrong: [string, string, unknown, number][] = [
      ['POST', '/proxies', 'no JSON', 400],
      ['POST', '/proxies', { name: 1 }, 400],
      ['POST', '/proxies', { name: 'x', upstream, listen: 'nonsense' }, 500],
      ['POST', toxics, { type: 'latency', attributes: { latency: 'long' } }, 400],
      ['POST', toxics, { type: 'latency', attributes: { latency: 1.5 } }, 400],
      ['POST', '/proxies/none/toxics', 'no JSON', 404],
      ['PUT', '/proxies/r', {}, 405],
      ['GET', '/nothing', undefined, 404],
    ];
    for (const [method, path, body, status] of wrong)
      assert.equal((await ask(method, path, body)).status, status, `${method} ${path} ${JSON.stringify(body)}`);
    assert.equal((await ask('GET', '/proxies', undefined, { 'user-agent': 'Mozilla/5.0' })).status, 403);
    assert.equal((await ask('DELETE', '/proxies/r')).status, 204);
  });
});
