import { t } from '../../../../base/text/language.ts';
import { everyNamesrvReported } from '../../../../model/cluster/conditions/known.ts';
import { replicasAt } from '../../../../model/cluster/conditions/record-conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  allServers,
  type BrokerSnapshot,
  brokerNamed,
  noBrokerState,
  isResponding,
  type ServerSnapshot,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import { hasNoRoute, isStopped, unreachableText } from '../../../../model/cluster/unreachable.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import type { OperatorMessage } from '../text/operator-message.ts';

/**
 * The number of consecutive failed polls before a server may count as stopped. It is higher for NameServers and
 * controllers, because no other server reports on them.
 */
const minFailedPolls = { broker: 2, namesrv: 3, controller: 3 };

const evidences = () => ({
  refused: t`it refused connections, and has been unreachable since`,
  unlisted: t`it is unreachable, and no NameServer lists it`,
  undiscovered: t`no NameServer lists it`,
  due: t`the runbook has it stopped at this point, and it is unreachable while other servers respond`,
});

interface History {
  readonly hasResponded: boolean;
  /** The number of consecutive polls that failed in a way typical of a removed container. */
  readonly failures: number;
  /** Why the server counts as stopped; null if it does not. */
  readonly evidence: string | null;
}

/**
 * Decides from successive polls whether an unreachable server has stopped. A stopped container or pod does not refuse
 * connections, because its address disappears with it. A running server behind a network fault looks the same, so a
 * failed poll alone proves nothing.
 */
export class ReachabilityTracker {
  readonly #runbook: StepsFile;
  /** Keyed by role and address. */
  readonly #histories = new Map<string, History>();

  constructor(runbook: StepsFile) {
    this.#runbook = runbook;
  }

  /**
   * Marks vanished servers as stopped and removes servers that this machine cannot reach, with a notice for each.
   * @param due the servers that are expected to be down: those that earlier steps have left stopped, and those that the
   * operator stops next
   */
  apply(
    polled: Snapshot,
    due: ReadonlySet<string>,
  ): { readonly now: Snapshot; readonly notices: OperatorMessage[]; readonly assumedStopped: string[] } {
    const canReachOthers = allServers(polled).some(isResponding);
    const byTurn = <S extends ServerSnapshot>(server: S) =>
      this.#update(polled, server, due.has(server.name) && canReachOthers ? evidences().due : null);
    const namesrvs = polled.namesrvs.map(byTurn);
    const controllers = polled.controllers.map(byTurn);
    const hidden = [...namesrvs, ...controllers].filter((server) => this.#isHidden(server));
    const partial = {
      ...polled,
      namesrvs: namesrvs.filter((server) => !hidden.includes(server)),
      controllers: controllers.filter((server) => !hidden.includes(server)),
    };
    const hasLists = everyNamesrvReported(partial).value === 'yes';
    const brokers = polled.brokers.map((broker) =>
      this.#update(polled, broker, hasLists && !isRegistered(polled, broker) ? evidences().unlisted : null),
    );
    const absent = hasLists ? this.#undiscovered({ ...partial, brokers }, due) : [];
    const now = { ...partial, brokers: [...brokers, ...absent] };
    // Give a notice only for servers in the runbook. A broker's earlier pods stay in the snapshot under their old
    // addresses, and need none.
    const assumptions = allServers(now).flatMap(({ name, unreachable }) => {
      const evidence = unreachable?.kind === 'stopped' ? unreachable.evidence : undefined;
      if (evidence === undefined || evidence === evidences().refused || !this.#isPlanned({ name })) return [];
      return { name, text: t`Assuming that ${name} has stopped: ${evidence}. Verify that it has exited.` };
    });
    const gaps = hidden.map(
      ({ name, unreachable }) => t`Not checked: ${name} ${unreachableText(unreachable!)}. follow continues without it.`,
    );
    const notices = [...gaps, ...assumptions.map(({ text }) => text)].map((text) => ({ kind: 'waits', text }) as const);
    return { now, notices, assumedStopped: assumptions.map(({ name }) => name) };
  }

  /**
   * Records a poll of a server, and returns it as stopped if it has vanished.
   * @param evidence other evidence in this poll that the server has stopped
   */
  #update<S extends ServerSnapshot>(polled: Snapshot, server: S, evidence: string | null): S {
    const before = this.#histories.get(keyOf(server)) ?? { hasResponded: false, failures: 0, evidence: null };
    const hasResponded = before.hasResponded || isResponding(server);
    if (!mayHaveVanished(server)) {
      const refused = isStopped(server) ? evidences().refused : null;
      this.#histories.set(keyOf(server), { hasResponded, failures: 0, evidence: refused });
      return server;
    }
    const failures = before.failures + 1;
    const kept = isRegistered(polled, server) ? null : before.evidence;
    const found = kept ?? (failures >= minFailedPolls[server.role] ? evidence : null);
    this.#histories.set(keyOf(server), { hasResponded, failures, evidence: found });
    return found === null ? server : { ...server, unreachable: { kind: 'stopped', evidence: found } };
  }

  /**
   * Whether a server has never been reachable and is not in the runbook. Brokers may know NameServers and controllers
   * by addresses that only brokers can reach.
   */
  #isHidden(server: ServerSnapshot): boolean {
    return hasNoRoute(server) && !this.#histories.get(keyOf(server))!.hasResponded && !this.#isPlanned(server);
  }

  /**
   * Creates entries for pods that stopped before `follow` started and whose addresses are therefore unknown, provided
   * that no running broker could be that pod.
   */
  #undiscovered(now: Snapshot, due: ReadonlySet<string>): BrokerSnapshot[] {
    return this.#runbook.servers.flatMap(({ name, address, group }): BrokerSnapshot[] => {
      if (group === null || brokerNamed(now, name) !== undefined) return [];
      const running = groupOf(now, group).replicas.filter((replica) => !isStopped(replica));
      // Do not infer a stop from a group with no running replica, unless the runbook expects the broker to be down: a
      // NameServer that has just started lists no brokers.
      if (!running.every((replica) => this.#isPlanned(replica)) || (running.length === 0 && !due.has(name))) return [];
      const identity = { name, address, role: 'broker', cluster: '', brokerName: group, brokerId: null } as const;
      const unreachable = { kind: 'stopped', evidence: evidences().undiscovered } as const;
      return [{ ...noBrokerState, ...identity, release: null, settings: null, unreachable }];
    });
  }

  #isPlanned({ name }: { readonly name: string }): boolean {
    return this.#runbook.servers.some((planned) => planned.name === name);
  }
}

const keyOf = ({ role, address }: ServerSnapshot) => `${role} ${address}`;

function mayHaveVanished({ unreachable }: ServerSnapshot): boolean {
  return unreachable !== null && ['no-route', 'closed', 'wrong-protocol'].includes(unreachable.kind);
}

/** Whether a NameServer lists this broker or the controllers receive its heartbeats. */
function isRegistered(now: Snapshot, { name, address }: ServerSnapshot): boolean {
  const broker = brokerNamed(now, name);
  if (broker === undefined) return false;
  const { listings, record } = groupOf(now, broker.brokerName);
  const isAlive = record !== undefined && replicasAt(record, address).some(({ alive }) => alive);
  return isAlive || listings.some(({ brokers }) => brokers.includes(address));
}
