import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../base/address.ts';
import { silentLog } from '../base/log.ts';
import { createRemotingClient } from './client.ts';
import { decodeSingleFrame, readGolden } from './golden.ts';
import { createRemotingServer } from './server.ts';
import { computeSignature, signedFields } from './signing.ts';
import type { Account, ExtFields, RequestGuard } from './types.ts';
import { RequestCode } from './codes.ts';

test("signatures match those of Apache's ACL hook in both releases", () => {
  for (const version of ['4.9.7', '5.3.3']) {
    for (const { name, hex, decoded } of readGolden(`remoting/acl-${version}.json`)) {
      const { extFields, body } = decodeSingleFrame(Buffer.from(hex, 'hex'));
      const secretKey = String(decoded!.secretKey);
      assert.equal(computeSignature(extFields!, body, secretKey), extFields!.Signature, name);
      const { AccessKey, SecurityToken, Signature: _signature, ...fields } = extFields!;
      const account = { accessKey: AccessKey!, secretKey, ...(SecurityToken && { securityToken: SecurityToken }) };
      assert.deepEqual(signedFields(fields, body, account), extFields, name);
    }
  }
});

test('a signature sorts fields by UTF-16 code unit and ignores an existing Signature field', () => {
  const fields = {
    topic: 'TopicTest',
    Zeta: 'z',
    alpha: 'a',
    AccessKey: 'AK',
    SecurityToken: 'TOKEN',
    Signature: 'old',
  };
  assert.equal(computeSignature(fields, Buffer.from('BODY'), 'SK12345678'), 'qUF1F/Ji5RyM/NzexNhk8o4+srU=');
});

test('a client signs its requests, and a server guard can reject them before any handler runs', async (t) => {
  const account = { accessKey: 'reader', secretKey: 'secret of the reader' };
  const guard: RequestGuard = ({ extFields, body }) =>
    extFields?.Signature === computeSignature(extFields ?? {}, body, account.secretKey)
      ? null
      : { code: 16, remark: 'no' };
  const basis = { release: 'new', log: silentLog } as const;
  const server = createRemotingServer({ ...basis, bindAddress: '127.0.0.1', port: 0, guard });
  server.handle(1, ({ body }) => ({ code: 0, body }));
  await server.start();
  t.after(() => server.stop());
  const ask = async (code: number, as: Account | null) => {
    const client = createRemotingClient({ ...basis, addressBook: directAddressBook, account: as });
    const request = { code, extFields: { topic: 'T' }, body: Buffer.from('text') };
    const answer = await client.invoke(`127.0.0.1:${server.port}`, request, 10_000);
    await client.close();
    return answer.code;
  };
  assert.deepEqual(
    [await ask(1, account), await ask(1, null), await ask(2, null), await ask(2, account)],
    [0, 16, 16, 3],
  );
});

test('a release 4.9 client leaves _UNIQUE_KEY_QUERY out of the signature', async (t) => {
  const account = { accessKey: 'reader', secretKey: 'secret of the reader' };
  const asked: ExtFields[] = [];
  for (const release of ['old', 'new'] as const) {
    const basis = { release, log: silentLog } as const;
    const server = createRemotingServer({ ...basis, bindAddress: '127.0.0.1', port: 0 });
    server.handle(RequestCode.QUERY_MESSAGE, ({ extFields }) => ({ code: asked.push(extFields!) }));
    await server.start();
    t.after(() => server.stop());
    const client = createRemotingClient({ ...basis, addressBook: directAddressBook, account });
    const request = { code: RequestCode.QUERY_MESSAGE, extFields: { key: 'k', _UNIQUE_KEY_QUERY: 'false' } };
    await client.invoke(`127.0.0.1:${server.port}`, request, 10_000);
    await client.close();
  }
  const without = computeSignature({ key: 'k', AccessKey: 'reader' }, null, account.secretKey);
  assert.deepEqual(
    asked.map(({ Signature, _UNIQUE_KEY_QUERY: sent }) => [Signature === without, sent]),
    [
      [true, 'false'],
      [false, 'false'],
    ],
  );
});
