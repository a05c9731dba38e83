import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import type { RemotingClient, RemotingCommand, RequestInit } from '../../../../reference-impl/remoting/types.ts';
import { ordinaryRequests, startApplicationServers } from './application.fixture.ts';
import { runAuditApplication } from './application.ts';
import type { ApplicationServers } from './servers.ts';

function kindOf({ code, extFields }: RequestInit): string {
  return code === RequestCode.PULL_MESSAGE ? `${code} sysFlag=${extFields?.sysFlag}` : String(code);
}

function recording(client: RemotingClient, requests: Set<string>): RemotingClient {
  const noted = <Request extends RequestInit>(request: Request) => {
    requests.add(kindOf(request));
    return request;
  };
  return {
    ...boundMethodsOf(client),
    invoke: (address, request, timeoutMs) => client.invoke(address, noted(request), timeoutMs),
    invokeOneway: (address, request, timeoutMs) => client.invokeOneway(address, noted(request), timeoutMs),
    handle: (code, handler) => client.handle(code, (request, connection) => handler(noted(request), connection)),
  };
}

function boundMethodsOf(client: RemotingClient): RemotingClient {
  return {
    invoke: client.invoke.bind(client),
    invokeOneway: client.invokeOneway.bind(client),
    connect: client.connect.bind(client),
    handle: client.handle.bind(client),
    disconnect: client.disconnect.bind(client),
    close: client.close.bind(client),
  };
}

/** The servers, with each response to one kind of request changed. */
function answering(servers: ApplicationServers, code: number, change: Partial<RemotingCommand>): ApplicationServers {
  const connect = (): RemotingClient => {
    const client = servers.connect();
    const invoke: RemotingClient['invoke'] = async (address, request, timeoutMs) => {
      const response = await client.invoke(address, request, timeoutMs);
      return request.code === code ? { ...response, ...change } : response;
    };
    return { ...boundMethodsOf(client), invoke };
  };
  return { ...servers, connect };
}

for (const release of ['old', 'new'] as const)
  test(`the application makes every request of Apache's clients, and a correct ${release} broker satisfies it`, async () => {
    await using servers = await startApplicationServers(release);
    const requests = new Set<string>();
    await runAuditApplication({ ...servers, connect: () => recording(servers.connect(), requests) });
    assert.deepEqual(ordinaryRequests.difference(requests), new Set());
  });

const json = (value: object) => Buffer.from(JSON.stringify(value));
const wrongResponses: readonly (readonly [id: string, code: number, change: Partial<RemotingCommand>])[] = [
  ['members', RequestCode.GET_CONSUMER_LIST_BY_GROUP, { body: json({ consumerIdList: [] }) }],
  ['offset', RequestCode.QUERY_CONSUMER_OFFSET, { code: ResponseCode.SUCCESS, extFields: { offset: '5' } }],
  ['send-result', RequestCode.SEND_BATCH_MESSAGE, { extFields: { queueId: '0', queueOffset: '0', msgId: '' } }],
  ['delivery', RequestCode.PULL_MESSAGE, { body: null }],
  ['lock', RequestCode.LOCK_BATCH_MQ, { body: json({ lockOKMQSet: [] }) }],
];

test('each wrong response is named by the expectation that it breaks', async () => {
  await using servers = await startApplicationServers();
  for (const [id, code, change] of wrongResponses) {
    const names = { topic: `Application-${id}`, consumerGroup: `GID_${id}` };
    await assert.rejects(runAuditApplication(answering({ ...servers, ...names }, code, change)), { id });
  }
});
