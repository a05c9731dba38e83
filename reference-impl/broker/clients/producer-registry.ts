import type { Release } from '../../base/release.ts';
import type { Connection } from '../../remoting/types.ts';
import type { ClientChannel, ClientIdentity } from './channel.ts';
import { expiredConnections } from './consumer-registry.ts';

interface ProducerGroup {
  readonly channels: Map<Connection, ClientChannel>;
}

/** Online producers, by group. Release 4.9 keeps a group after its last connection is lost. */
export class ProducerRegistry {
  readonly #release: Release;
  readonly #groups = new Map<string, ProducerGroup>();
  /**
   * The producers' connections by client id. A reply message is routed with this map, because it names no producer
   * group.
   */
  readonly #connections = new Map<string, Connection>();

  constructor(release: Release) {
    this.#release = release;
  }

  get(group: string): readonly ClientChannel[] | undefined {
    const known = this.#groups.get(group);
    return known && [...known.channels.values()];
  }

  all(): [string, ClientChannel[]][] {
    return Array.from(this.#groups, ([group, { channels }]) => [group, [...channels.values()]]);
  }

  connectionOf(clientId: string): Connection | null {
    return this.#connections.get(clientId) ?? null;
  }

  /**
   * Adds a producer to a group, or renews it if it is already a member.
   * @param mayJoin whether a producer that is not yet a member is added
   */
  register(group: string, identity: ClientIdentity, nowMs: number, mayJoin: boolean): void {
    const member = this.#groups.get(group)?.channels.get(identity.connection);
    // An existing member keeps its original client id.
    if (member !== undefined) member.lastUpdateMs = nowMs;
    if (member !== undefined || !mayJoin) return;
    const { channels } = this.#groups.get(group) ?? { channels: new Map<Connection, ClientChannel>() };
    this.#groups.set(group, { channels: channels.set(identity.connection, { ...identity, lastUpdateMs: nowMs }) });
    this.#connections.set(identity.clientId, identity.connection);
  }

  unregister(group: string, connection: Connection): void {
    this.#remove(group, connection);
    if (this.#groups.get(group)?.channels.size === 0) this.#groups.delete(group);
  }

  #remove(group: string, connection: Connection): void {
    const known = this.#groups.get(group);
    const clientId = known?.channels.get(connection)?.clientId;
    if (known === undefined || clientId === undefined) return;
    known.channels.delete(connection);
    const isElsewhere = [...this.#groups.values()].some(({ channels }) => channels.has(connection));
    if (!isElsewhere && this.#connections.get(clientId) === connection) this.#connections.delete(clientId);
  }

  drop(connection: Connection): void {
    for (const group of this.#groups.keys()) {
      if (this.#release === 'new') this.unregister(group, connection);
      else this.#remove(group, connection);
    }
  }

  expired(sinceMs: number): Connection[] {
    return expiredConnections(this.#groups.values(), sinceMs);
  }
}
