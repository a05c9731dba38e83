// Chooses the clients and messages with which a user's cluster is tested.
import { Inconclusive, Unsupported } from '../../base/errors.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import { allClientKinds, type ClientKind, proxyClientKinds } from '../../lab/judge/invariants/client-kinds.ts';
import type { Topology, TopologyGroup } from '../../lab/settings/topology.ts';
import { grpcVersion } from '../../lab/stock-clients/java-client.ts';
import { prepareProbeProgram } from '../../lab/stock-clients/probes/probe-program.ts';
import { assertNamespacesAvailable } from '../../lab/stock-clients/proxy/namespace.ts';
import { inheritedRelease, type Target } from '../../lab/targets/target.ts';
import { workloadChoiceNotes, chooseWorkloadParts } from '../../lab/traffic/workload/choose-parts.ts';
import {
  parseExcludedParts,
  unbatchedTransactionSettings,
  type WorkloadPart,
} from '../../lab/traffic/workload/kinds.ts';
import type { FailureCase } from './cases.ts';

const clientParts = ['proxy', 'stock-clients'] as const;
export type ExcludedTrafficPart = WorkloadPart | (typeof clientParts)[number];

export interface GroupTraffic {
  readonly workload: readonly WorkloadPart[];
  /** Broker settings that the workload needs. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly clients: readonly ClientKind[];
  readonly notes: readonly string[];
  /** Whether this machine cannot run some of the wanted clients. */
  readonly lacksClients?: boolean;
}

/**
 * Returns the stock clients to run for a failure case. A partition between sites gets none, because the stock clients
 * belong to no site and so cannot show its effect.
 */
export function stockClientsForFailure(
  { kind }: FailureCase,
  traffic: GroupTraffic | undefined,
): readonly ClientKind[] {
  return kind === 'isolated' ? [] : (traffic?.clients ?? []);
}

/** Parses the values of `--without`. Throws `SetupError`. */
export function parseWithoutOption(lists: readonly string[]): ExcludedTrafficPart[] {
  return lists.flatMap((list) => parseExcludedParts(list, clientParts));
}

/** The kinds of traffic that this group supports, except those that the user has left out. */
export function wantedTraffic(
  { proxy, brokers }: Topology,
  { release, roles, config, configs = [{}] }: TopologyGroup,
  without: readonly ExcludedTrafficPart[],
  version: string | null,
): GroupTraffic {
  const hasProxy = proxy !== undefined && !without.includes('proxy');
  const cluster = {
    release,
    versions: [version],
    brokers: configs.map((replicaSettings) => ({ ...config, ...replicaSettings })),
    hasProxy,
  };
  const choice = chooseWorkloadParts(cluster, without);
  const workload = choice.parts;
  const lacking: readonly ClientKind[] = [
    ...(['ordered', 'pop', 'timer'] as const).filter((kind) => !workload.includes(kind)),
    ...(without.includes('stock-clients') ? allClientKinds : []),
    ...(hasProxy && release === 'new' ? [] : proxyClientKinds),
    ...(chooseWorkloadParts(cluster, []).parts.includes('pop') ? [] : (['grpc-consumer'] as const)),
  ];
  const noProxy = hasProxy && release === 'old' ? ['The Proxy is not run, because it needs release 5.'] : [];
  const isAlone =
    roles === 'fixed' && brokers.length > 1 && brokers.filter((broker) => broker.roles === 'fixed').length === 1;
  const alone = isAlone
    ? [
        'The group with fixed roles ran alone. Your producers can turn to another group if their topic has queues there.',
      ]
    : [];
  return {
    workload,
    notes: [...workloadChoiceNotes(choice), ...noProxy, ...alone],
    clients: allClientKinds.filter((kind) => !lacking.includes(kind)),
  };
}

export async function prepareTraffic(
  topology: Topology,
  group: TopologyGroup,
  without: readonly ExcludedTrafficPart[],
  broker: Target,
): Promise<GroupTraffic> {
  const wanted = wantedTraffic(topology, group, without, inheritedRelease(broker));
  const { clients, notes } = await prepareClients(wanted.clients, broker);
  const traffic = {
    ...wanted,
    clients,
    lacksClients: clients.length < wanted.clients.length,
    notes: [...wanted.notes, ...notes],
  };
  if (broker.isReference || group.release === 'old' || !wanted.workload.includes('transactional')) return traffic;
  const note = `The lab sets ${Object.keys(unbatchedTransactionSettings).join(' and ')}, because a broker whose transactions pause would keep a core busy.`;
  return { ...traffic, settings: unbatchedTransactionSettings, notes: [...traffic.notes, note] };
}

/** Fetches the stock clients. Those that this machine cannot run are left out, with a note. */
async function prepareClients(clients: readonly ClientKind[], broker: Target): Promise<Omit<GroupTraffic, 'workload'>> {
  if (clients.length === 0) return { clients, notes: [] };
  const direct = clients.filter((kind) => !proxyClientKinds.includes(kind));
  const hasProxy = direct.length < clients.length;
  try {
    if (hasProxy) await assertNamespacesAvailable('The Proxy');
    const { version } = await prepareProbeProgram(broker, hasProxy);
    const grpc = hasProxy ? `, and its gRPC client ${grpcVersion} behind a Proxy that does not fail` : '';
    return {
      clients,
      notes: [
        `The second table shows Apache's Java client ${version} with its default timeouts${grpc}. Consumers read messages that were sent before the failure.`,
      ],
    };
  } catch (thrown) {
    if (!(thrown instanceof Unsupported || thrown instanceof Inconclusive)) throw thrown;
    const rest = await prepareClients(hasProxy ? direct : [], broker);
    const note = `Not measured: ${hasProxy ? 'the clients of the Proxy' : 'the stock clients'}. ${toPrintableLine(thrown.message)}`;
    return { ...rest, notes: [...rest.notes, note] };
  }
}
