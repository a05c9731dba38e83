import { createAddressBook } from '../../../../reference-impl/base/address.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { createLink } from '../../network/link.ts';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { discardEvent } from '../../run/timeline.ts';
import { until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';

const name = 'sliced';
const sends = 100;

/**
 * Sends messages over connections to NameServers and brokers that deliver their data in small pieces. The sends are in
 * the ledger of the trial. Throws `ConditionFailure` when one of them is not acknowledged.
 */
export async function sendInPieces(trial: Trial): Promise<void> {
  const { cluster, traffic } = trial;
  await using resources = new AsyncDisposableStack();
  const proxies = await openSlicingProxies(trial, resources);
  const client = {
    ...labClientOptions(cluster, cluster.addresses('namesrv'), 'new'),
    addressBook: createAddressBook(proxies),
  };
  const producer = resources.use(await traffic.startExtraProducer({ name, client, rate: 200 }));
  const isDone = (acknowledged: number) => acknowledged >= sends || producer.failed > 0;
  await until(`${sends} sends are acknowledged`, () => producer.acknowledged, isDone, trial.within('switch'));
  await producer.stop();
  const failed = traffic.ledger.attempts.find((row) => row.producer === name && row.outcome !== 'SEND_OK');
  if (failed !== undefined)
    throw new ConditionFailure(`${failed.key}, sent in small pieces, ended with ${failed.outcome}: ${failed.remark}`, {
      isLate: true,
    });
}

/**
 * Opens a proxy that delivers data in small pieces for each NameServer and broker. Returns the proxies' addresses,
 * keyed by the address that each server announces.
 */
async function openSlicingProxies(
  { cluster }: Trial,
  resources: AsyncDisposableStack,
): Promise<Record<string, string>> {
  const { host } = cluster;
  if (host.createProxy === null)
    throw new Inconclusive('The connections of a producer cannot be sliced, because no link server could be started.');
  const proxies: Record<string, string> = {};
  for (const server of [...cluster.running('namesrv'), ...cluster.running('broker')]) {
    const [{ announced, listens }] = server.ports;
    const port = await host.createPorts().reserve();
    const proxy = await host.createProxy({ from: 'producer', listen: `127.0.0.1:${port}`, upstream: listens });
    resources.defer(() => proxy.remove());
    const ends = { from: 'producer', to: server.name };
    await createLink({ ...ends, proxies: [{ proxy, question: null }], unbreakable: null, note: discardEvent }).slice();
    proxies[announced] = proxy.listen;
  }
  return proxies;
}
