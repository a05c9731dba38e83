// Ensures that a missing server is not reported as an error while some start command is unresolved. The doctor's rules
// need no special code for this. They run a second time with a stand-in (a made-up configuration) for every server that
// the files refer to. A finding that disappears in that run was caused by a missing server.
import { splitAddresses } from '../../../reference-impl/base/address.ts';
import { type ConfFileFacts, ConfFile } from './conf-file.ts';
import { memberAddresses } from './controllers.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from './deployment.ts';
import { isFixedMaster, isFixedSlave } from './fixed-roles.ts';
import { normalizedAddress, parseEndpoint } from './host.ts';

/** An upper limit on the replicas of a group, above any realistic setting. */
const replicasMax = 8;

/**
 * Returns made-up configurations for the NameServers and controllers that the brokers refer to, and for the replicas
 * that would complete their groups.
 */
export function standInConfsFor(deployment: Deployment): ConfFile[] {
  return filesOf([
    ...namesrvsFor(deployment),
    ...controllersFor(deployment),
    ...deployment.groups.flatMap(replicasFor),
  ]);
}

export function standInReplicaConfs(groups: readonly ConfiguredGroup[]): ConfFile[] {
  return filesOf(groups.flatMap(replicasFor));
}

function filesOf(all: readonly StandIn[]): ConfFile[] {
  return all.map(({ like, role, settings, host }, i) => {
    const { version, versionGiven } = like.facts;
    const inherited = role === 'broker' ? like.facts.pairs.map(({ key, value }) => [key, value] as const) : [];
    const pairs = [...inherited, ...Object.entries(settings)].map(([key, value], line) => ({ key, value, line }));
    const name = `stand-in-${i}`;
    return new ConfFile({ path: name, role, version, versionGiven, host: host ?? name, pairs });
  });
}

interface StandIn extends Pick<ConfFileFacts, 'role'> {
  /** The broker whose release is assumed for this server. A replica also inherits its settings. */
  readonly like: ConfFile;
  readonly settings: Readonly<Record<string, string>>;
  readonly host?: string;
}

function namesrvsFor({ brokers }: Deployment): StandIn[] {
  const dialled = new Map(
    brokers.flatMap((broker) => splitAddresses(broker.text('namesrvAddr')).map((address) => [address, broker])),
  );
  return [...dialled].flatMap(([address, like]) => {
    const endpoint = parseEndpoint(address.trim());
    if (endpoint === null) return [];
    return [{ role: 'namesrv', like, host: endpoint.host, settings: { listenPort: String(endpoint.port) } }];
  });
}

/** Returns stand-ins for a controller group for each `controllerAddr` that lists none of the known controllers. */
function controllersFor({ controllerModeBrokers, controllers }: Deployment): StandIn[] {
  const known = new Set(controllers.flatMap(memberAddresses).map(normalizedAddress));
  const lists = new Map(controllerModeBrokers.map((broker) => [broker.text('controllerAddr'), broker]));
  return [...lists].flatMap(([list, like], group) => {
    const addresses = splitAddresses(list).map((address) => address.trim());
    if (addresses.some((address) => known.has(normalizedAddress(address)))) return [];
    const controllerDLegerPeers = addresses.map((address, i) => `n${i}-${address}`).join(';');
    const common = { controllerDLegerGroup: `stand-in-${group}`, controllerDLegerPeers };
    return Array.from({ length: Math.max(addresses.length, 1) }, (_, i) => ({
      role: 'controller',
      like,
      settings: { ...common, controllerDLegerSelfId: `n${i}` },
    }));
  });
}

function replicasFor({ replicas }: ConfiguredGroup): StandIn[] {
  const like = replicas[0]!;
  const replica = (settings: StandIn['settings']): StandIn => ({ role: 'broker', like, settings });
  const wanted = Math.max(
    1,
    ...replicas.flatMap((replica) => [replica.number('inSyncReplicas'), replica.number('minInSyncReplicas')]),
  );
  const more = Array.from({ length: Math.min(wanted, replicasMax) }, (_, i) => String(1000 + i));
  if (inControllerMode(like)) return more.map(() => replica({ asyncLearner: 'false' }));
  if (replicas.some(isFixedMaster)) return more.map((brokerId) => replica({ brokerId, brokerRole: 'SLAVE' }));
  return replicas.some(isFixedSlave) ? [replica({ brokerId: '0', brokerRole: 'ASYNC_MASTER' })] : [];
}
