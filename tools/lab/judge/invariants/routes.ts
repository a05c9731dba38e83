/** The state of a broker that a NameServer is expected to reflect. */
export interface ExpectedBroker {
  readonly name: string;
  readonly address: string;
  /** True if the process has exited, and no fault keeps the NameServer from noticing the closed connection. */
  readonly isGone: boolean;
  /** The id that the broker itself reports. Null if that is unknown, or if the broker cannot register. */
  readonly brokerId: number | null;
}

export interface ListedGroup {
  readonly namesrv: string;
  /** Addresses by broker id, from the cluster information. */
  readonly brokerAddrs: readonly (readonly [id: number, address: string])[];
  /** Addresses in the route of a topic. Their ids are not compared: a route can show a slave as acting master. */
  readonly routed: readonly string[];
  readonly isInCluster: boolean;
  readonly topics: readonly string[];
}

export interface ExpectedGroup {
  readonly group: string;
  readonly brokers: readonly ExpectedBroker[];
  /** Topics that only this group has. */
  readonly ownTopics: readonly string[];
  readonly deletedTopics: readonly string[];
}

/** Describes each entry that a NameServer still lists but should have removed. */
export function staleRouteEntries(listed: ListedGroup, expected: ExpectedGroup): string[] {
  const { namesrv, brokerAddrs, routed, isInCluster, topics } = listed;
  const { group, brokers, ownTopics, deletedTopics } = expected;
  const brokerAt = (address: string) => brokers.find((broker) => broker.address === address);
  const stale = (what: string) => `${namesrv} still lists ${what}`;
  const addresses = new Set([...brokerAddrs.map(([, address]) => address), ...routed]);
  const dead = [...addresses].flatMap((address) => {
    const broker = brokerAt(address);
    if (broker === undefined) return stale(`the address ${address}, which no broker of ${group} has any more`);
    return broker.isGone ? stale(`${broker.name}, whose process has exited`) : [];
  });
  const formerIds = brokerAddrs.flatMap(([id, address]) => {
    const { name, brokerId = null } = brokerAt(address) ?? {};
    if (brokerId === null || brokerId === id) return [];
    return `${namesrv} lists ${name} under the id ${id} instead of ${brokerId}`;
  });
  const isEmpty = brokers.every(({ isGone }) => isGone);
  const listedOf = (names: readonly string[]) => names.filter((name) => topics.includes(name));
  return [
    ...dead,
    ...formerIds,
    ...(isEmpty && isInCluster ? [stale(`the group ${group}, whose brokers have all exited`)] : []),
    ...listedOf(isEmpty ? ownTopics : []).map((name) => stale(`the topic ${name}, whose brokers have all exited`)),
    ...listedOf(deletedTopics).map((name) => stale(`the deleted topic ${name}`)),
  ];
}
