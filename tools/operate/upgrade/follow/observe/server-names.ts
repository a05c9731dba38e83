import { t } from '../../../../base/text/language.ts';
import { resolvedAddress } from '../../../../model/cluster/same-server.ts';
import {
  allServers,
  type BrokerSnapshot,
  runsInControllerMode,
  isResponding,
  type ServerSnapshot,
  type Snapshot,
} from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { serversRunningAfterStep, storedEffects, isLaunchStep, isStopStep } from './expected-state.ts';
import { hostsOf } from '../instruction.ts';
import { changesProcess } from '../../../../lab/upgrade/effects.ts';

type Planned = StepsFile['servers'][number];

/**
 * Gives the servers of a snapshot their names in the runbook. Servers on hosts are matched by address. Containers and
 * pods can come back at other addresses, so their brokers are also matched by group and broker id.
 */
export class ServerNameMatcher {
  readonly #runbook: StepsFile;
  readonly #announce: (line: string) => void;
  readonly #hasContainers: boolean;
  readonly #known = new Map<string, { readonly address: string; readonly id: string | null }>();

  /** @param announce called for each match that is not based on the address in the runbook */
  constructor(runbook: StepsFile, announce: (line: string) => void) {
    this.#runbook = runbook;
    this.#announce = announce;
    this.#hasContainers = hasContainers(runbook);
  }

  /**
   * Returns the snapshot with each matched server renamed to its name in the runbook.
   * @param done the number of the last completed step
   */
  async apply(snapshot: Snapshot, done: number): Promise<Snapshot> {
    const servers = allServers(snapshot);
    const addresses = [...servers, ...this.#runbook.servers].map(({ address }) => address);
    const resolved = new Map(
      await Promise.all(addresses.map(async (address) => [address, await resolvedAddress(address)] as const)),
    );
    const names = new Map<ServerSnapshot, string>();
    const unmatched = new Set(this.#runbook.servers);
    const candidates = (planned: Planned) =>
      servers.filter(
        (server) => !names.has(server) && server.role === planned.role && groupNameOf(server) === planned.group,
      );
    const match = (pick: (planned: Planned, among: ServerSnapshot[]) => ServerSnapshot | undefined) => {
      for (const planned of unmatched) {
        const server = pick(planned, candidates(planned));
        if (server === undefined) continue;
        names.set(server, planned.name);
        unmatched.delete(planned);
        const isNew = this.#known.get(planned.name)?.address !== server.address;
        if (isNew && resolved.get(server.address) !== resolved.get(planned.address))
          this.#announce(t`Assuming that ${server.address} is ${planned.name}.`);
        this.#known.set(planned.name, {
          address: server.address,
          id: idOf(server, snapshot) ?? this.#known.get(planned.name)?.id ?? null,
        });
      }
    };
    const atOwnAddress = (planned: Planned, among: ServerSnapshot[]) =>
      among.find(({ address }) => resolved.get(address) === resolved.get(planned.address));
    if (this.#hasContainers) {
      const live = (among: ServerSnapshot[]) => among.filter(isResponding);
      const withKnownId = ({ name }: Planned, among: ServerSnapshot[]) =>
        among.find(
          (candidate) => idOf(candidate, snapshot) !== null && idOf(candidate, snapshot) === this.#known.get(name)?.id,
        );
      const atKnownAddress = ({ name }: Planned, among: ServerSnapshot[]) =>
        among.find(({ address }) => address === this.#known.get(name)?.address);
      for (const pick of [withKnownId, atKnownAddress, atOwnAddress])
        match((planned, among) => pick(planned, live(among)));
      const infer = (planned: Planned, among: ServerSnapshot[]) =>
        this.#inferred(planned, [...unmatched], live(among), snapshot, done);
      // Infer twice: the first pass matches the masters of groups with fixed roles, and the second their slaves.
      match(infer);
      match(infer);
      match(atKnownAddress);
    }
    match(atOwnAddress);
    const named = <T extends ServerSnapshot>(all: readonly T[]) =>
      all.map((server) => ({ ...server, name: names.get(server) ?? server.name }));
    const { namesrvs, controllers, brokers } = snapshot;
    return { ...snapshot, namesrvs: named(namesrvs), controllers: named(controllers), brokers: named(brokers) };
  }

  /**
   * Matches a new server to an unmatched runbook server of the same role and group. The runbook has no broker ids, so a
   * fixed master is identified as the last of its group to stop, and the other replicas are paired in order of name and
   * id.
   */
  #inferred(
    planned: Planned,
    unmatched: readonly Planned[],
    among: readonly ServerSnapshot[],
    snapshot: Snapshot,
    done: number,
  ): ServerSnapshot | undefined {
    const { steps } = this.#runbook;
    const peers = unmatched.filter(({ role, group }) => role === planned.role && group === planned.group);
    const running = serversRunningAfterStep(this.#runbook, done);
    const nextStart = steps.slice(done).find((step) => changesProcess(storedEffects(step)));
    const shouldRun = ({ name }: Planned) =>
      running.has(name) || (nextStart !== undefined && isLaunchStep(nextStart) && nextStart.servers.includes(name));
    const wanted = peers.length === among.length ? peers : peers.filter(shouldRun);
    const lastStop = steps.findLast(
      (step) =>
        isStopStep(step) &&
        step.groups.includes(planned.group!) &&
        step.servers.some((name) => peers.some((peer) => peer.name === name)),
    );
    const isMaster = ({ name }: Planned) => lastStop?.servers.includes(name) ?? false;
    const fixedMaster = among.find((candidate) => idOf(candidate, snapshot) === 'configured 0');
    if (fixedMaster !== undefined) return isMaster(planned) ? fixedMaster : undefined;
    const byName = (a: Planned, b: Planned) => a.name.localeCompare(b.name, 'en', { numeric: true });
    const order = wanted.toSorted(byName);
    if (wanted.length !== among.length || (planned.role !== 'broker' && wanted.length > 1)) return undefined;
    const byId = among.toSorted((a, b) =>
      (idOf(a, snapshot) ?? '').localeCompare(idOf(b, snapshot) ?? '', 'en', { numeric: true }),
    );
    return byId[order.indexOf(planned)];
  }
}

export const hasContainers = ({ steps }: StepsFile): boolean => steps.some(({ hand }) => hostsOf(hand).includes(null));

const groupNameOf = (server: ServerSnapshot) =>
  server.role === 'broker' ? (server as BrokerSnapshot).brokerName : null;

/**
 * Returns the id that a broker keeps across restarts as long as its mode stays the same: the configured brokerId, or
 * the id that the controllers assigned.
 */
function idOf(server: ServerSnapshot, { records }: Snapshot): string | null {
  if (server.role !== 'broker') return null;
  if (!runsInControllerMode(server)) {
    const id = server.settings?.get('brokerId');
    return id === undefined ? null : `configured ${id}`;
  }
  const { inSyncReplicas = [], notInSyncReplicas = [] } = records?.get(groupNameOf(server)!) ?? {};
  const replica = [...inSyncReplicas, ...notInSyncReplicas].find(
    ({ brokerAddress }) => brokerAddress === server.address,
  );
  return replica === undefined ? null : `assigned ${replica.brokerId}`;
}
