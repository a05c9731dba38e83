// Another broker can take a master's address, as pods do. Neither replication protocol names a group, and every log
// begins with epoch 1 at offset 0, so a slave asks who is at the address. Apache's brokers answer these requests too.
import { parseAddress, splitAddresses } from '../../base/address.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { type BrokerData, MASTER_ID } from '../../remoting/bodies/broker-data.ts';
import { numberField, requiredFields } from '../../remoting/bodies/fields.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { decodeClusterInfo } from '../../remoting/commands/namesrv/get-broker-cluster-info.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { bodyOf, deniesAccess, peerTimeoutMs } from './peer-response.ts';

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
  /** Whether the broker must have been elected. A slave of the group has a log that may be shorter. */
  readonly isElected?: boolean;
}

/**
 * Resolves if the broker at the address is the expected one, and belongs to the group in `config`. Otherwise rejects
 * with the reason.
 */
export async function identifyMaster(client: Client, config: BrokerConfig, expected: ExpectedMaster): Promise<void> {
  const { address } = expected;
  const ask = (code: number) => client.invoke(address, { code }, peerTimeoutMs);
  const [settings, epochs] = await Promise.all([
    ask(RequestCode.GET_BROKER_CONFIG),
    expected.isElected ? ask(RequestCode.GET_BROKER_EPOCH_CACHE) : null,
  ]);
  if (deniesAccess(settings)) return await identifyByNamesrvs(client, config, address);
  requireSettings(bodyOf(settings, address), config, expected);
  if (epochs === null) return;
  const brokerId = numberField(requiredFields(bodyOf(epochs, address), 'EpochEntryCache'), 'brokerId', -1);
  if (brokerId !== MASTER_ID) throw new Error(`the broker at ${address} is not a master`);
}

/**
 * The broker behind the HA address of a slave with a fixed role. `haMasterAddress` may be another name for the master,
 * such as that of a service. The main port is then expected at the same distance from the HA port as the master
 * announces, or else just below it.
 */
export function brokerBehind(haAddress: string, announced: AnnouncedMaster | null): ExpectedMaster {
  if (announced?.haAddress === haAddress) return announced;
  const portOf = (address: string) => parseAddress(address).port;
  const distance = announced === null ? 1 : portOf(announced.haAddress) - portOf(announced.address);
  return { address: haAddress.replace(/\d+$/, String(portOf(haAddress) - distance)) };
}

function requireSettings(body: Buffer, config: BrokerConfig, { address, haAddress }: ExpectedMaster): void {
  // The lines are not escaped as those of a properties file are.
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
 * Brokers without an account replicate too. They rely on the NameServers, of which one must confirm the address and
 * none dispute it.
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
    return [...decodeClusterInfo(bodyOf(response, namesrv)).brokerAddrTable.values()];
  } catch {
    return []; // A NameServer that does not respond confirms nothing.
  }
}

function groupOf({ brokerClusterName, brokerName }: BrokerConfig): string {
  return `${brokerClusterName}/${brokerName}`;
}
