import { writeFastjson } from '../../../../reference-impl/base/fastjson-writer.ts';
import { parseFastjson } from '../../../../reference-impl/base/fastjson.ts';
import { parseAllProperties } from '../../../../reference-impl/config/properties.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import type { RemotingCommand } from '../../../../reference-impl/remoting/types.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { assertBrokerIdsSupported } from '../../targets/support.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Exchange } from './request-table.ts';

/** The requests whose response is a properties file. */
const settingsRequests: readonly number[] = [
  RequestCode.GET_BROKER_CONFIG,
  RequestCode.GET_NAMESRV_CONFIG,
  RequestCode.GET_CONTROLLER_CONFIG,
];

/**
 * Sends the requests in order, and fails with every wrong response. They share one connection, because a controller
 * forgets a heartbeat when its connection closes.
 */
export async function assertResponses(
  trial: Trial,
  server: PlannedServer,
  exchanges: readonly Exchange[],
): Promise<void> {
  if (server.role === 'controller') assertBrokerIdsSupported(trial.options.targets, 'A request to a controller');
  const address = trial.cluster.addressOf(server);
  const client = createRemotingClient(labClientOptions(trial.cluster, [], 'new'));
  const wrong: string[] = [];
  try {
    for (const exchange of exchanges) {
      const response = await client.invoke(address, exchange.request, trial.within('switch').deadlineMs);
      const faults = responseFaults(exchange, response);
      if (faults.length > 0) wrong.push(`row ${exchange.row}, ${exchange.name}: ${faults.join(', and ')}`);
    }
  } finally {
    await client.close();
  }
  if (wrong.length === 0) return;
  const count = `${server.name} answered ${wrong.length} of ${exchanges.length} requests wrongly`;
  throw new ConditionFailure(`${count}: ${wrong.join('; ')}.`, { id: 'responses' });
}

export function responseFaults({ request, code, response }: Exchange, seen: RemotingCommand): string[] {
  const isRight = code === 'refused' ? seen.code !== ResponseCode.SUCCESS : seen.code === code;
  if (!isRight) {
    const remark = seen.remark ? ` (${seen.remark.split('\n')[0]})` : '';
    return [`the code is ${codeName(seen.code)}${remark}, not ${code === 'refused' ? 'a refusal' : codeName(code)}`];
  }
  return fieldFaults(response, { ...seen.extFields, ...bodyFields(request.code, seen.body) }, []);
}

/** The requests whose response has stored messages as its body. */
const messageRequests: readonly number[] = [
  RequestCode.PULL_MESSAGE,
  RequestCode.LITE_PULL_MESSAGE,
  RequestCode.POP_MESSAGE,
  RequestCode.PEEK_MESSAGE,
  RequestCode.QUERY_MESSAGE,
  RequestCode.VIEW_MESSAGE_BY_ID,
];

/** All other bodies are JSON. */
function bodyFields(requestCode: number, body: Buffer | null): object {
  if (body === null || messageRequests.includes(requestCode)) return {};
  if (!settingsRequests.includes(requestCode)) return parseFastjson(body.toString()) as object;
  return Object.fromEntries(parseAllProperties(body.toString()).map(({ key, value }) => [key, value]));
}

/** An object may have further fields, but a list no further items. Values are compared as text, as headers have them. */
function fieldFaults(wanted: unknown, seen: unknown, path: readonly string[]): string[] {
  const fault = [`${path.join('.')} is ${valueText(seen)}, not ${valueText(wanted)}`];
  if (wanted === null || typeof wanted !== 'object') return valueText(wanted) === valueText(seen) ? [] : fault;
  if (seen === null || typeof seen !== 'object') return fault;
  if (Array.isArray(wanted) && wanted.length !== (seen as unknown[]).length) return fault;
  return Object.entries(wanted).flatMap(([key, value]) => fieldFaults(value, Reflect.get(seen, key), [...path, key]));
}

function valueText(value: unknown): string {
  if (value === undefined || value === null) return 'absent';
  return typeof value === 'object' ? writeFastjson(value) : `"${value as string}"`;
}

function codeName(code: number): string {
  return Object.entries(ResponseCode).find(([, value]) => value === code)?.[0] ?? String(code);
}
