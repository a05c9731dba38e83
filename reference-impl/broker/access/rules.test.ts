// golden/acl/rules-5.3.3.json: user and ACL requests in many spellings, and sends that test the resulting ACLs.
//   as      the signing user, whose password is 12345678
//   answer  the code, a refusal's remark unless it is a Java exception, and the body
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

interface Recorded {
  readonly as: string;
  readonly code: number;
  readonly ext: Readonly<Record<string, unknown>>;
  readonly body?: unknown;
  readonly answer: { readonly code: number; readonly remark?: string; readonly body?: unknown };
}

test('user and ACL requests are accepted in exactly the spellings that 5.3.3 accepts', async (t) => {
  const file = new URL('../../../golden/acl/rules-5.3.3.json', import.meta.url);
  await using lab = await startTestBroker('new', {
    authenticationEnabled: true,
    authenticationMetadataProvider: 'LocalAuthenticationMetadataProvider',
    authorizationEnabled: true,
    authorizationMetadataProvider: 'LocalAuthorizationMetadataProvider',
    initAuthenticationUser: '{"username":"rocketmq2","password":"12345678"}',
  });
  const clients = new Map<string, RemotingClient>();
  t.after(() => Promise.all([...clients.values()].map((client) => client.close())));
  const clientOf = (accessKey: string) => {
    const account = { accessKey, secretKey: '12345678' };
    const client =
      clients.get(accessKey) ??
      createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook, account });
    clients.set(accessKey, client);
    return client;
  };
  for (const [i, recorded] of (JSON.parse(readFileSync(file, 'utf8')) as Recorded[]).entries()) {
    const { as, code, ext, answer } = recorded;
    const extFields = Object.fromEntries(Object.entries(ext).map(([name, value]) => [name, String(value)]));
    const body = recorded.body === undefined ? null : Buffer.from(JSON.stringify(recorded.body));
    const given = await clientOf(as).invoke(lab.address, { code, extFields, body }, 10_000);
    const seen = {
      code: given.code,
      ...(answer.remark !== undefined && { remark: given.remark }),
      ...(given.body?.length && code >= 3000 && { body: JSON.parse(String(given.body)) as unknown }),
    };
    assert.deepEqual(seen, answer, `${i + 2}: ${code} ${JSON.stringify(ext)} ${String(body)}`);
  }
});
