import { everyNamesrvReported } from '../../../model/cluster/conditions/known.ts';
import { replicasAt } from '../../../model/cluster/conditions/record-conditions.ts';
import { groupOf } from '../../../model/cluster/groups.ts';
import {
  allServers,
  type BrokerSnapshot,
  brokerNamed,
  noBrokerState,
  responds,
  type ServerSnapshot,
  type Snapshot,
} from '../../../model/cluster/snapshot.ts';
import { isOutOfReach, isStopped, unreachableText } from '../../../model/cluster/unreachable.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { expectedAfter, isCommand } from './expected-state.ts';
import type { Line } from './line.ts';

/** Consecutive polls that must fail. NameServers and controllers need more, because no other server reports on them. */
const failuresLeast = { broker: 2, namesrv: 3, controller: 3 };

interface History {
  readonly hasResponded: boolean;
  /** Consecutive polls that failed as they do for a vanished container. */
  readonly failures: number;
  /** Why it counts as stopped; null: it does not. */
  readonly evidence: string | null;
}

/**
 * Decides from successive polls what unreachable servers are. A stopped container or pod does not refuse connections, because its
 * address vanishes with it. A running server behind a broken network looks the same, so a failed poll alone proves nothing.
 */
export class Reachability {
  readonly #runbook: StepsFile;
  /** By role and address. */
  readonly #histories = new Map<string, History>();

  constructor(runbook: StepsFile) {
    this.#runbook = runbook;
  }

  /**
   * Marks vanished servers as stopped, and removes those that cannot be observed from this machine. Each has a notice.
   * @param done the number of the last completed step
   */
  apply(polled: Snapshot, done: number): { readonly now: Snapshot; readonly notices: Line[] } {
    const notices: string[] = [];
    const due = this.#dueToBeDown(done);
    const assume = <S extends ServerSnapshot>(server: S, evidence: string): S => {
      // Earlier pods of a broker stay in the snapshot under their addresses.
      if (this.#isPlanned(server))
        notices.push(`Assuming that ${server.name} has stopped: ${evidence}. Verify that it has exited.`);
      return stoppedBy(server, evidence);
    };
    const settle = <S extends ServerSnapshot>(server: S, evidence: string | null): S[] => {
      const key = `${server.role} ${server.address}`;
      const before = this.#histories.get(key) ?? { hasResponded: false, failures: 0, evidence: null };
      const hasResponded = before.hasResponded || responds(server);
      if (!mayHaveVanished(server)) {
        const refused = isStopped(server) ? 'it refused connections, and has been unreachable since' : null;
        this.#histories.set(key, { hasResponded, failures: 0, evidence: refused });
        return [server];
      }
      const failures = before.failures + 1;
      const kept = isRegistered(polled, server) ? null : before.evidence;
      const found = kept ?? (failures >= failuresLeast[server.role] ? evidence : null);
      this.#histories.set(key, { hasResponded, failures, evidence: found });
      if (found !== null) return [kept === null ? assume(server, found) : stoppedBy(server, found)];
      if (hasResponded || server.role === 'broker' || !isOutOfReach(server) || this.#isPlanned(server)) return [server];
      notices.push(`Not checked: ${server.name} ${unreachableText(server.unreachable!)}. follow continues without it.`);
      return [];
    };
    const canReachOthers = allServers(polled).some(responds);
    const inTurn = <S extends ServerSnapshot>(server: S) =>
      settle(
        server,
        due.has(server.name) && canReachOthers
          ? 'it is due to be stopped, and is unreachable while other servers respond'
          : null,
      );
    const partial = {
      ...polled,
      namesrvs: polled.namesrvs.flatMap(inTurn),
      controllers: polled.controllers.flatMap(inTurn),
    };
    const hasLists = everyNamesrvReported(partial).value === 'yes';
    const known = polled.brokers.flatMap((broker) =>
      settle(
        broker,
        hasLists && !isRegistered(polled, broker) ? 'it is unreachable, and no NameServer lists it' : null,
      ),
    );
    const absent = hasLists ? this.#undiscovered({ ...partial, brokers: known }, due) : [];
    return {
      now: { ...partial, brokers: [...known, ...absent.map((broker) => assume(broker, 'no NameServer lists it'))] },
      notices: notices.map((text) => ({ kind: 'waits', text })),
    };
  }

  /** The servers that earlier steps have left stopped, and those that the next command stops. */
  #dueToBeDown(done: number): Set<string> {
    const next = this.#runbook.steps.slice(done).find(isCommand);
    const down = [...expectedAfter(this.#runbook, done)].flatMap(([name, { runs }]) => (runs ? [] : name));
    return new Set([...down, ...(next?.verb === 'stop' ? next.servers : [])]);
  }

  /** Pods that stopped before `follow` started: their addresses are unknown, and no running broker can be one of them. */
  #undiscovered(now: Snapshot, due: ReadonlySet<string>): BrokerSnapshot[] {
    return this.#runbook.servers.flatMap(({ name, address, group }): BrokerSnapshot[] => {
      if (group === null || brokerNamed(now, name) !== undefined) return [];
      const running = groupOf(now, group).replicas.filter((replica) => !isStopped(replica));
      // A NameServer that has just started lists nobody.
      if (!running.every((replica) => this.#isPlanned(replica)) || (running.length === 0 && !due.has(name))) return [];
      const identity = { name, address, role: 'broker', cluster: '', brokerName: group, brokerId: null } as const;
      return [{ ...noBrokerState, ...identity, release: null, settings: null, unreachable: null }];
    });
  }

  #isPlanned({ name }: ServerSnapshot): boolean {
    return this.#runbook.servers.some((planned) => planned.name === name);
  }
}

function stoppedBy<S extends ServerSnapshot>(server: S, evidence: string): S {
  return { ...server, unreachable: { kind: 'stopped', evidence } };
}

function mayHaveVanished({ unreachable }: ServerSnapshot): boolean {
  return unreachable !== null && ['no-route', 'closed', 'wrong-protocol'].includes(unreachable.kind);
}

/** A NameServer lists this broker, or the controllers receive its heartbeats. */
function isRegistered(now: Snapshot, { name, address }: ServerSnapshot): boolean {
  const broker = brokerNamed(now, name);
  if (broker === undefined) return false;
  const { listings, record } = groupOf(now, broker.brokerName);
  const isAlive = record !== undefined && replicasAt(record, address).some(({ alive }) => alive);
  return isAlive || listings.some(({ brokers }) => brokers.includes(address));
}
