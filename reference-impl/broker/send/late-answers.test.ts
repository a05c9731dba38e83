import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import { silentLog } from '../../base/log.ts';
import { brokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { testMessage } from '../../store/store.fixture.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { createBroker } from '../create.ts';
import { testBrokerSettings, sendFields } from '../test-broker.fixture.ts';
import { sendBackHandlers } from './send-back.ts';
import { SendMessageHandler } from './send-path.ts';

/** Creates a broker whose topic registration and role the test controls. */
async function slowlyAnnouncing(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'announced-'));
  const config = brokerConfig('new', await testBrokerSettings(root));
  const broker = await createBroker({
    config,
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
    defect: null,
  });
  t.after(async () => {
    await broker.store.close();
    rmSync(root, { recursive: true });
  });
  const announced = Promise.withResolvers<void>();
  const changed: Record<string, unknown> = {};
  const role = new Proxy(broker.role, {
    get: (original, key) =>
      key in changed ? Reflect.get(changed, key) : bound(original, Reflect.get(original, key, original)),
  });
  const registration = { announce: () => announced.promise } as unknown as Broker['registration'];
  const slow: Broker = Object.create(broker, { role: { value: role }, registration: { value: registration } });
  return { broker: slow, announced, changed };
}

/** Binds methods to their owner, since private fields are not accessible through a Proxy. */
function bound(owner: object, value: unknown): unknown {
  return typeof value === 'function' ? (value as (...args: unknown[]) => unknown).bind(owner) : value;
}

function ask(handler: RequestHandlersByCode[number], request: object): Promise<ResponseInit> {
  const { promise, resolve } = Promise.withResolvers<ResponseInit>();
  const connection = {
    remoteAddress: '127.0.0.1:1',
    reply: (_: RemotingCommand, response: ResponseInit) => resolve(response),
  } as unknown as Connection;
  assert.equal(handler(request as RemotingCommand, connection), undefined);
  return promise;
}

function send(path: SendMessageHandler): Promise<ResponseInit> {
  const code = RequestCode.SEND_MESSAGE_V2;
  const request = { code, extFields: sendFields('Fresh', '', {}), body: Buffer.from('body'), version: 0 };
  return ask(path.handlers()[code]!, request);
}

test('a broker that becomes a slave while registering a new topic does not store the send', async (t) => {
  const { broker, announced, changed } = await slowlyAnnouncing(t);
  const answer = send(new SendMessageHandler(broker));
  changed.name = 'SLAVE';
  announced.resolve();
  const { code, remark } = await answer;
  assert.equal(code, ResponseCode.SYSTEM_BUSY);
  assert.match(remark!, /^\[REJECTREQUEST\]/);
  assert.equal(broker.store.maxPhyOffset, 0);
});

const late = { code: ResponseCode.SYSTEM_ERROR, remark: 'busy' };
const majorities = {
  'a DLedger group': { timeoutMs: 1000, late, roleChanged: late },
  'a master that waits for its slave': null,
};
for (const [whom, majority] of Object.entries(majorities))
  test(`a send-back to ${whom} is acknowledged only once it is replicated`, async (t) => {
    const { broker, changed } = await slowlyAnnouncing(t);
    Object.assign(changed, { majority, replicatedOffset: 0 });
    const path = new SendMessageHandler(broker);
    broker.groups.findOrCreate('G');
    const first = broker.store.append(testMessage());
    assert.ok(typeof first === 'object');
    broker.store.writeNow();
    const fields = { offset: String(first.physicalOffset), group: 'G', delayLevel: '0', unitMode: 'false' };
    const { CONSUMER_SEND_MSG_BACK: code } = RequestCode;
    const handler = sendBackHandlers(broker, path.acknowledgements)[code]!;
    const asked = () => ask(handler, { code, extFields: fields, body: null, version: 0 });
    const answer = asked();
    path.acknowledgements.release();
    assert.equal(path.acknowledgements.size, 1, 'nobody else has it');
    Object.assign(changed, { replicatedOffset: broker.store.writtenOffset });
    path.acknowledgements.release();
    assert.deepEqual(await answer, { code: ResponseCode.SUCCESS });
    const never = asked();
    path.acknowledgements.sweep(Date.now() + (majority?.timeoutMs ?? broker.config.slaveTimeout) + 1);
    assert.deepEqual((await never).code, ResponseCode.SYSTEM_ERROR);
  });

test('a send fails if the registration of its new topic throws', async (t) => {
  const { broker, announced } = await slowlyAnnouncing(t);
  const answer = send(new SendMessageHandler(broker));
  announced.reject(new Error('nobody there'));
  assert.deepEqual(await answer, { code: ResponseCode.SYSTEM_ERROR, remark: 'nobody there', extFields: {} });
  assert.equal(broker.store.maxPhyOffset, 0);
});
