// Lets a slave check which broker is at its master's address. Another broker can take over that address, as happens
// with Kubernetes pods. Replication would not notice: neither replication protocol names the broker group, and every
// log begins with epoch 1 at offset 0. Apache's brokers also answer the requests that the check uses.
import { parseAddress, splitAddresses } from '../../base/address.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { type BrokerData, MASTER_ID } from '../../remoting/bodies/broker-data.ts';
import { numberField, parseRequiredBody } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeClusterInfo } from '../../remoting/commands/namesrv/get-broker-cluster-info.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { requireResponseBody, isAccessDenied, peerTimeoutMs } from './peer-response.ts';

type Client = Pick<RemotingClient, 'invoke'>;

/** The addresses that a NameServer returns for a master. */
export interface AnnouncedMaster {
  readonly address: string;
  readonly haAddress: string;
}

interface ExpectedMaster {
  readonly address: string;
  /** The HA address that the broker must announce, if the caller has connected to one. */
  readonly haAddress?: string;
  /**
   * Whether the broker must be the elected master. This matters because a slave of the same group may have a shorter
   * log.
   */
  readonly isElected?: boolean;
}

/**
 * Resolves if the broker at the address is the expected one, and belongs to the group in `config`. Otherwise rejects
 * with the reason.
 */
export async function verifyMasterIdentity(
  client: Client,
  config: BrokerConfig,
  expected: ExpectedMaster,
): Promise<void> {
  const { address } = expected;
  const ask = (code: number) => client.invoke(address, { code }, peerTimeoutMs);
  const [settings, epochs] = await Promise.all([
    ask(RequestCode.GET_BROKER_CONFIG),
    expected.isElected ? ask(RequestCode.GET_BROKER_EPOCH_CACHE) : null,
  ]);
  if (isAccessDenied(settings)) return await identifyByNamesrvs(client, config, address);
  requireSettings(requireResponseBody(settings, address), config, expected);
  if (epochs === null) return;
  const brokerId = numberField(
    parseRequiredBody(requireResponseBody(epochs, address), 'EpochEntryCache'),
    'brokerId',
    -1,
  );
  if (brokerId !== MASTER_ID) throw new Error(`the broker at ${address} is not a master`);
}

/**
 * Returns the broker that a slave with a fixed role expects behind an HA address. `haMasterAddress` may be another name
 * for the master, such as the name of a service. The main port is then assumed to be as far from the HA port as in the
 * addresses that the master announces, or directly below the HA port if it has announced none.
 */
export function expectedMasterAt(haAddress: string, announced: AnnouncedMaster | null): ExpectedMaster {
  if (announced?.haAddress === haAddress) return announced;
  const portOf = (address: string) => parseAddress(address).port;
  const distance = announced === null ? 1 : portOf(announced.haAddress) - portOf(announced.address);
  return { address: haAddress.replace(/\d+$/, String(portOf(haAddress) - distance)) };
}

function requireSettings(body: Buffer, config: BrokerConfig, { address, haAddress }: ExpectedMaster): void {
  // Split the body into lines directly, because its values are not escaped as they are in a properties file.
  const lines = body.toString('utf8').split('\n');
  const valueOf = (key: keyof BrokerConfig) => lines.find((line) => line.startsWith(`${key}=`))?.slice(key.length + 1);
  const group = `${valueOf('brokerClusterName')}/${valueOf('brokerName')}`;
  if (group !== groupOf(config))
    throw new Error(`the broker at ${address} belongs to ${group}, not to ${groupOf(config)}`);
  const announced = `${valueOf('brokerIP2')}:${valueOf('haListenPort')}`;
  if (haAddress !== undefined && announced !== haAddress)
    throw new Error(`the broker at ${address} replicates at ${announced}, not at ${haAddress}`);
}

/**
 * Checks the master's identity through the NameServers, so that a broker that has no account on the master can still
 * replicate. At least one NameServer must list the address as this group's master, and none may list it under another
 * group.
 */
async function identifyByNamesrvs(client: Client, config: BrokerConfig, address: string): Promise<void> {
  const listings = await Promise.all(
    splitAddresses(config.namesrvAddr).map((namesrv) => groupsListedBy(client, namesrv)),
  );
  const holders = listings.flat().filter(({ brokerAddrs }) => [...brokerAddrs.values()].includes(address));
  const isOfThisGroup = ({ cluster, brokerName }: BrokerData) => `${cluster}/${brokerName}` === groupOf(config);
  const isListedAsMaster = holders.some(({ brokerAddrs }) => brokerAddrs.get(MASTER_ID) === address);
  if (isListedAsMaster && holders.every(isOfThisGroup)) return;
  throw new Error(
    `${address} denies access, and the NameServers do not confirm it as the master of ${groupOf(config)}: give this broker an account there`,
  );
}

async function groupsListedBy(client: Client, namesrv: string): Promise<BrokerData[]> {
  try {
    const response = await client.invoke(namesrv, { code: RequestCode.GET_BROKER_CLUSTER_INFO }, peerTimeoutMs);
    return [...decodeClusterInfo(requireResponseBody(response, namesrv)).brokerAddrTable.values()];
  } catch {
    return []; // A NameServer that does not respond confirms nothing.
  }
}

function groupOf({ brokerClusterName, brokerName }: BrokerConfig): string {
  return `${brokerClusterName}/${brokerName}`;
}
