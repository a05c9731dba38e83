import { SwitchlabError } from '../../base/errors.ts';
import { silentLog } from '../../base/log.ts';
import { controllerConfig, type ControllerMembers, controllerMembers } from '../../config/controller.ts';
import { controllerKeys } from '../../config/keys/controller.ts';
import { createLiveConfig } from '../../config/live.ts';
import type { RaftStatus } from '../../raft/node.ts';
import { assembleController } from '../../controller/assemble.ts';
import { DLedgerStore } from '../../dledger/dledger-store.ts';
import type { RaftDriver } from '../../dledger/driver.ts';
import { type ControllerEvent, encodeEvent, isDecodableEventBody } from '../../controller/state/events.ts';
import { ReplicasInfo } from '../../controller/state/replicas.ts';
import { ControllerDisk } from './disk.ts';
import type { SimulatedEndpoint } from '../network.ts';
import type { SimulatedProcess } from '../virtual-time.ts';
import { ControllerObserver } from './observer.ts';
import type { ControllerSimulationContext } from './world.ts';

/** The size of a Raft log segment. It is small, so that one simulated run fills several segments. */
const segmentBytes = 2048;
const intervals = { scanNotActiveBrokerInterval: 300, scanInactiveMasterInterval: 500 };
const defaults = controllerConfig({ ...intervals, controllerDLegerGroup: 'grp', mappedFileSize: segmentBytes });
/** On average, one flush in this many triggers a power failure. */
const crashAtFlushEvery = 75;
/**
 * When a flush triggers a power failure, the failure occurs within this time after the flush starts. The flush may or
 * may not have completed by then.
 */
const crashInFlushMs = 30;

interface ControllerIncarnation {
  readonly process: SimulatedProcess;
  readonly endpoint: SimulatedEndpoint;
  readonly store: DLedgerStore;
  readonly driver: RaftDriver;
  readonly replicas: ReplicasInfo;
}

export function createControllerGroup(world: ControllerSimulationContext, size: number): SimulatedController[] {
  const ids = Array.from({ length: size }, (_, i) => `n${i}`);
  const peers = ids.map((id, i) => `${id}-controller:${9870 + i}`).join(';');
  return ids.map((id) => new SimulatedController(world, id, peers));
}

/** Runs the real controller code on a simulated disk, clock and network. */
export class SimulatedController {
  readonly id: string;
  readonly #world: ControllerSimulationContext;
  readonly #watch: ControllerObserver;
  readonly #members: ControllerMembers;
  readonly #disk: ControllerDisk;
  #incarnation: ControllerIncarnation | null = null;
  #applied = 0;
  /** The last index reported to the invariant checker as committed since this controller started. */
  #lastReportedIndex = -1;

  constructor(world: ControllerSimulationContext, id: string, peers: string) {
    this.id = id;
    this.#world = world;
    this.#watch = new ControllerObserver(id, world);
    this.#members = controllerMembers({
      ...defaults,
      controllerDLegerPeers: peers,
      controllerDLegerSelfId: id,
    });
    this.#disk = new ControllerDisk(world);
  }

  get address(): string {
    return this.#members.selfAddress;
  }

  /** The controller's current process, or null while the controller is down. */
  get process(): SimulatedProcess | null {
    return this.#incarnation?.process ?? null;
  }

  get status(): RaftStatus | null {
    return this.#incarnation?.driver.status ?? null;
  }

  /** The number of events applied since the controller started. */
  get applied(): number {
    return this.#applied;
  }

  get replicas(): ReplicasInfo | null {
    return this.#incarnation?.replicas ?? null;
  }

  boot(): void {
    const { time, network, random, defect, safety, note, count, readsThroughLog, timings } = this.#world;
    const watch = this.#watch;
    const process: SimulatedProcess = { alive: true, frozenUntilMs: 0 };
    const endpoint = network.listen(this.address, process);
    const store = watch.store(this.#openStore(process));
    this.#applied = 0;
    this.#lastReportedIndex = -1;
    const replicas = watch.replicas(defect.replicas?.() ?? new ReplicasInfo(), () => this.#applied++);
    const config = { ...defaults, processReadEvent: readsThroughLog, ...defect.config };
    const { driver, elections } = assembleController({
      members: this.#members,
      timings,
      config: createLiveConfig(controllerKeys, 'new', config, '', silentLog),
      store,
      replicas,
      clock: time.clockOf(process),
      random,
      client: watch.client(network.client(endpoint)),
      server: { handle: (code, handler) => endpoint.handle(code, watch.handler(handler, replicas)) },
      log: watch.log(),
    });
    defect.driver?.(driver);
    let ledTerm = -1;
    driver.onStatus(() => {
      const { role, currTerm } = driver.status;
      if (role !== 'LEADER' || currTerm === ledTerm) return;
      ledTerm = currTerm;
      note(`${this.id} leads term ${currTerm}`);
      safety.leads(this.id, currTerm, (index) => store.entry(index));
    });
    this.#incarnation = { process, endpoint, store, driver, replicas };
    count('controllerStarts');
    driver.start();
    elections.start();
  }

  crash(power: 'KEPT' | 'LOST'): void {
    if (this.#incarnation === null) return;
    this.showCommitted();
    this.#world.note(`${this.id} crashes, power ${power}`);
    this.#incarnation.process.alive = false;
    this.#disk.crash(power);
    this.#world.network.hangUp(this.#incarnation.endpoint);
    this.#incarnation = null;
  }

  /** Reports the entries that this controller considers committed to the invariant checker. */
  showCommitted(): void {
    if (this.#incarnation === null) return;
    const { driver, store } = this.#incarnation;
    const { appliedIndex, currTerm } = driver.status;
    while (this.#lastReportedIndex < appliedIndex) {
      this.#world.safety.committed(this.id, store.entry(++this.#lastReportedIndex)!, currTerm);
    }
  }

  /**
   * Proposes a batch of events directly to Raft, bypassing the decision queue, and checks that acknowledged events are
   * committed.
   */
  async propose(events: readonly ControllerEvent[]): Promise<void> {
    if (this.#incarnation === null) return;
    try {
      await this.#incarnation.driver.propose(events.map(encodeEvent));
    } catch (thrown) {
      if (thrown instanceof SwitchlabError) return; // The proposal failed, for example on a follower, so there is nothing to check.
      throw thrown;
    }
    for (const event of events) {
      this.#world.count('writesAcknowledged');
      this.#world.safety.acknowledged(this.id, event);
    }
  }

  #openStore(process: SimulatedProcess): DLedgerStore {
    const { random, time, network, count } = this.#world;
    const onFlush = () => {
      if (network.lossRate === 0 || random.int(crashAtFlushEvery) > 0) return;
      time.after(random.int(crashInFlushMs), process, () => {
        if (network.lossRate === 0) return;
        count('crashesInFlush');
        this.crash('LOST');
      });
    };
    const disk = this.#disk.openedBy(process, onFlush);
    return new DLedgerStore({ disk, segmentBytes, plausible: isDecodableEventBody });
  }
}
