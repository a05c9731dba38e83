// golden/namesrv/history-5.3.3.json is a random mix of requests from two broker groups and admin tools, with the
// responses of an Apache NameServer. Requests with the same `connection` share one connection. `answer` has the code,
// the remark of an error, `ext`, and the body for read-only requests.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { RemotingClient, RemotingCommand } from '../remoting/types.ts';
import { startTestNamesrv } from './test-namesrv.fixture.ts';

interface Recorded {
  readonly code: number;
  readonly ext?: Readonly<Record<string, unknown>>;
  readonly body?: string;
  readonly connection?: string;
  readonly answer: Readonly<Record<string, unknown>> & { readonly body?: string };
}

function readBody(text: string): unknown {
  const body = parseFastjson(text) as { topicList?: string[] };
  return body.topicList === undefined ? body : { ...body, topicList: body.topicList.toSorted() };
}

function described({ code, remark, extFields, body }: RemotingCommand, { answer }: Recorded): object {
  return {
    code,
    ...(code !== 0 && { remark }),
    ...(Object.keys(extFields ?? {}).length > 0 && { ext: extFields }),
    ...(answer.body !== undefined && { body: body && readBody(String(body)) }),
  };
}

test('brokers that join, leave and move between groups get the same responses as from 5.3.3', async (t) => {
  await using lab = await startTestNamesrv('new');
  const clients = new Map<string, RemotingClient>();
  t.after(() => Promise.all([...clients.values()].map((client) => client.close())));
  const file = new URL('../../golden/namesrv/history-5.3.3.json', import.meta.url);
  for (const [i, recorded] of (JSON.parse(readFileSync(file, 'utf8')) as Recorded[]).entries()) {
    const { code, ext = {}, body, connection = '', answer } = recorded;
    const client =
      clients.get(connection) ??
      createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
    clients.set(connection, client);
    const extFields = Object.fromEntries(Object.entries(ext).map(([name, value]) => [name, String(value)]));
    const request = { code, extFields, body: body === undefined ? null : Buffer.from(body) };
    const given = described(await client.invoke(lab.address, request, 10_000), recorded);
    const expected = answer.body === undefined ? answer : { ...answer, body: readBody(answer.body) };
    assert.deepEqual(given, expected, `${i + 2}: ${code} ${JSON.stringify(ext)}`);
  }
});
