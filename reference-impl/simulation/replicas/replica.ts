import { directAddressBook } from '../../base/address.ts';
import { AssertionFailure } from '../../base/assert.ts';
import type { Clock } from '../../base/clock.ts';
import type { Disk } from '../../base/disk.ts';
import { errorText } from '../../base/errors.ts';
import { type Log, silentLog } from '../../base/log.ts';
import { type PowerAtCrash, SimulatedDisk } from '../disk.ts';
import type { SimulatedProcess } from '../virtual-time.ts';
import type { Broker } from '../../broker/broker.ts';
import { ConfigFolder } from '../../broker/config-files/config-folder.ts';
import { assembleBroker } from '../../broker/create.ts';
import { ControlledRole } from '../../broker/role/controlled.ts';
import { SendAcknowledger } from '../../broker/send/acknowledgements.ts';
import type { PendingSend } from '../../broker/send/pending-sends.ts';
import { LiveBrokerSettings } from '../../broker/settings.ts';
import { storeOptions } from '../../broker/store-options.ts';
import { TopicTable } from '../../broker/topics/topic-table.ts';
import { RunningBroker } from '../../broker/running-broker.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { MessageToStore } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import type { SimulatedEndpoint, SimulatedClient } from '../network.ts';
import type { Connection, RemotingClient, RemotingCommand } from '../../remoting/types.ts';
import { openStore } from '../../store/open.ts';
import type { AppendResult, MessageStore } from '../../store/types.ts';
import { segmentBytes } from './names.ts';
import { replicaConfig } from './replica-config.ts';
import type { SimulatedSend } from './safety.ts';
import type { ReplicaSimulationContext } from './world.ts';

const sweepMs = 100;
const registerMs = 1000;
const fatal = /behind the end of its queue|no record where one should start|the disk failed|dispatching failed/;

export type SendOutcome = 'ACKNOWLEDGED' | 'REFUSED' | 'UNKNOWN';

interface BrokerIncarnation {
  readonly process: SimulatedProcess;
  readonly endpoint: SimulatedEndpoint;
  readonly waiting: Map<string, { readonly sent: SimulatedSend; readonly answer: (answer: SendOutcome) => void }>;
  store: MessageStore | null;
  role: ControlledRole | null;
  acknowledgements: SendAcknowledger | null;
  work: RunningBroker | null;
  stopping: boolean;
}

/** Runs the real broker code on a simulated disk, clock and network. */
export class SimulatedReplica {
  readonly number: number;
  readonly learner: boolean;
  readonly address: string;
  readonly #world: ReplicaSimulationContext;
  readonly #disk: SimulatedDisk;
  readonly #config: Readonly<BrokerConfig>;
  readonly #segmentPaths: string[] = [];
  #incarnation: BrokerIncarnation | null = null;

  constructor(world: ReplicaSimulationContext, number: number, learner: boolean) {
    this.#world = world;
    this.number = number;
    this.learner = learner;
    this.address = `replica-${number}:10911`;
    this.#disk = new SimulatedDisk(world.time, world.random, world.settings.losesPower, world.defect.disk);
    this.#config = replicaConfig(world, number, learner);
  }

  /** The broker's current process, or null while the broker is down. */
  get process(): SimulatedProcess | null {
    return this.#incarnation?.process ?? null;
  }

  get store(): MessageStore | null {
    return this.#incarnation?.store ?? null;
  }

  get role(): ControlledRole | null {
    return this.#incarnation?.role ?? null;
  }

  /** Whether the broker believes that it is master. It may have been deposed. */
  get isMaster(): boolean {
    return this.role !== null && this.role.name !== 'SLAVE' && !this.role.fenced;
  }

  /** Whether the broker replicates as master, which starts before it serves requests. */
  get leads(): boolean {
    return (this.role?.ha.syncStateSet.members.size ?? 0) > 0;
  }

  get epochFile(): string | null {
    return this.#disk.text(this.#config.storePathEpochFile);
  }

  /**
   * Whether the replica has lost power with unflushed data that others relied on, and has not restored its log since.
   */
  get isRecovering(): boolean {
    const bootId = this.#disk.text(`${this.#config.storePathRootDir}/unflushed`);
    return bootId !== null && bootId !== this.#disk.bootId;
  }

  async boot(): Promise<void> {
    const { time, network, streams, random } = this.#world;
    const process: SimulatedProcess = { alive: true, frozenUntilMs: 0 };
    const endpoint = network.listen(this.address, process);
    const life: BrokerIncarnation = {
      process,
      endpoint,
      waiting: new Map(),
      store: null,
      role: null,
      acknowledgements: null,
      work: null,
      stopping: false,
    };
    this.#incarnation = life;
    const clock = time.clockOf(process);
    const disk = this.#disk.openedBy(process);
    const config = this.#config;
    const store = await openStore({
      ...storeOptions(
        () => config,
        'new',
        this.#log(process),
        clock,
        () => null,
      ),
      disk,
      endOfTurn: (run) => time.after(random.int(10), process, run),
    });
    if (!process.alive) return;
    const { defect } = this.#world;
    const client = network.client(endpoint);
    const role = new ControlledRole({
      release: 'new',
      config: () => config,
      store: defect.store?.(store) ?? store,
      client: defect.client?.(client, () => this.#world.safety.fullBrokerIds) ?? client,
      addressBook: directAddressBook,
      log: this.#log(process),
      defect: null,
      clock,
      disk,
      haNetwork: streams.of(config.brokerIP1, this.address, process),
    });
    life.store = store;
    life.role = role;
    life.acknowledgements = this.#acknowledge(life, store, role);
    this.#world.safety.booted(this);
    const served = this.#assemble(life, clock, disk, store, role, client);
    const { registration } = served;
    const work = new RunningBroker(served);
    life.work = work;
    for (const [code, handler] of Object.entries(work.mainPortHandlers)) {
      endpoint.handlers.set(Number(code), handler);
    }
    clock.every(registerMs, () => void registration.registerAll());
    await work.start();
  }

  #assemble(
    { process }: BrokerIncarnation,
    clock: Clock,
    disk: Disk,
    store: MessageStore,
    role: ControlledRole,
    client: SimulatedClient,
  ): Broker {
    const { defect } = this.#world;
    const log = this.#log(process);
    const config = this.#config;
    const folder = new ConfigFolder(config.storePathRootDir, log, disk, clock);
    const replicaClock = defect.clock?.(clock) ?? clock;
    // A stub connection that never closes. The simulated network has no real connections, and no server on it changes
    // its address.
    const connection = { closed: false };
    return assembleBroker({
      release: 'new',
      log,
      clock: replicaClock,
      steady: replicaClock,
      disk,
      folder,
      topics: new TopicTable(folder, 'new'),
      settings: new LiveBrokerSettings('new', config, log, clock),
      storeHost: { ip: Uint8Array.of(10, 0, 0, this.number), port: config.listenPort },
      store: defect.served?.(store) ?? store,
      role,
      remotingClient: {
        ...(defect.servedClient?.(client) ?? client),
        connect: () => Promise.resolve(connection),
        close: () => Promise.resolve(),
      } as unknown as RemotingClient,
      access: [],
    });
  }

  /** Wires up send acknowledgements as the broker does, plus any injected defect. */
  #acknowledge(life: BrokerIncarnation, store: MessageStore, role: ControlledRole): SendAcknowledger {
    const { time, safety, defect, coverage } = this.#world;
    const acknowledgements = new SendAcknowledger({
      config: () => this.#config,
      store,
      role: defect.acknowledgedBy?.(role) ?? role,
      answer: (waiting, code) => this.#answer(life, waiting, code),
      refuse: (waiting) => this.#answer(life, waiting, ResponseCode.SERVICE_NOT_AVAILABLE),
    });
    let wasMaster = false;
    store.onProgress(() => acknowledgements.release());
    role.onProgress(() => acknowledgements.release());
    role.onChange(() => {
      acknowledgements.roleChanged();
      const isMaster = role.name !== 'SLAVE' && !role.fenced;
      this.#world.note(`${this.address} is ${isMaster ? 'master' : 'slave'} in epoch ${role.masterEpoch}`);
      if (isMaster) safety.serves(this);
      if (isMaster && !wasMaster) coverage.switches++;
      wasMaster = isMaster;
    });
    store.onProgress(() => life.process.alive && safety.moved(this));
    time.clockOf(life.process).every(sweepMs, () => acknowledgements.sweep(time.nowMs));
    return acknowledgements;
  }

  /** Models the broker's send path: admission checks, append, and an acknowledgement once the message is replicated. */
  send(key: string, messages: readonly MessageToStore[], answer: (answer: SendOutcome) => void): void {
    const life = this.#incarnation;
    const { store = null, role = null, acknowledgements = null } = life ?? {};
    if (life === null || store === null || role === null || acknowledgements === null) return answer('UNKNOWN');
    if (life.stopping || !this.isMaster || acknowledgements.full || role.refusal() !== null) return answer('REFUSED');
    const placed = messages.length === 1 ? store.append(messages[0]!) : store.appendBatch(messages);
    if (typeof placed === 'string') return answer('REFUSED');
    const results = 'length' in placed ? placed : [placed];
    const { queueId } = messages[0]!;
    life.waiting.set(key, { sent: { key, results, queueId, masterEpoch: role.ha.lastEpoch }, answer });
    const { endOffset } = results.at(-1)!;
    acknowledgements.wait(waitingAnswer(key, results[0]!, endOffset, queueId, this.#world.time.nowMs), 'replicated');
  }

  #answer(life: BrokerIncarnation, { transactionId }: PendingSend, code: number): void {
    const waiting = life.waiting.get(transactionId!);
    life.waiting.delete(transactionId!);
    if (waiting === undefined || !life.process.alive) return;
    if (code === ResponseCode.SUCCESS) this.#world.safety.acknowledged(this, waiting.sent);
    waiting.answer(code === ResponseCode.SUCCESS ? 'ACKNOWLEDGED' : 'UNKNOWN');
  }

  /**
   * Crashes the broker.
   * @param power if LOST, unflushed data may be lost, and peers are not notified that the connections have closed
   */
  crash(power: PowerAtCrash, how = ''): void {
    if (this.#incarnation === null) return;
    const { network, streams, coverage } = this.#world;
    const { process, endpoint } = this.#incarnation;
    this.#world.note(`${this.address} crashes${how}, power ${power}`);
    coverage.crashes++;
    if (power === 'LOST') coverage.powerLosses++;
    this.#end();
    this.#disk.crash(power);
    if (power === 'KEPT') network.hangUp(endpoint);
    streams.hangUp(process, power);
    this.#world.safety.crashed();
  }

  crashAtChange(count: number): void {
    this.#disk.dieAtChange(count, () => {
      this.#world.coverage.tornWrites++;
      this.crash('KEPT', ' while it writes');
    });
  }

  /** Shuts down cleanly, which writes a checkpoint. */
  async stop(): Promise<void> {
    const life = this.#incarnation;
    if (life === null || life.work === null || life.stopping) return;
    life.stopping = true;
    const { network, streams } = this.#world;
    this.#world.note(`${this.address} stops`);
    life.acknowledgements?.abandon();
    await life.work.stop(() => Promise.resolve());
    // The process may have crashed during the shutdown. Otherwise end it now, so that no timer runs on the closed
    // store.
    if (!life.process.alive) return;
    this.#end();
    this.#disk.crash('KEPT');
    network.hangUp(life.endpoint);
    streams.hangUp(life.process, 'KEPT');
  }

  #end(): void {
    const life = this.#incarnation!;
    life.process.alive = false;
    for (const { answer } of life.waiting.values()) answer('UNKNOWN');
    life.waiting.clear();
    this.#incarnation = null;
  }

  /**
   * Reads a range of the commit log directly from the simulated disk. The result is valid until the next write to that
   * disk. Returns null if any of the bytes are missing.
   */
  logBytes(from: number, to: number, durable: boolean): Buffer | null {
    const pieces: Buffer[] = [];
    for (let at = from; at < to;) {
      const start = at - (at % segmentBytes);
      const length = Math.min(to, start + segmentBytes) - at;
      const path = (this.#segmentPaths[start / segmentBytes] ??=
        `${this.#config.storePathCommitLog}/${String(start).padStart(20, '0')}`);
      const piece =
        this.#disk.peek(path, at - start, length, durable) ??
        this.#world.expiry.segmentAt(start)?.subarray(at - start, at - start + length);
      if (piece === undefined) return null;
      pieces.push(piece);
      at += length;
    }
    return pieces.length === 1 ? pieces[0]! : Buffer.concat(pieces);
  }

  /**
   * Returns a logger that turns logged bugs into violations, so that they are reported even if the broker caught them.
   */
  #log(process: SimulatedProcess): Log {
    const { safety } = this.#world;
    const seen = (fields: object, text: string) => {
      if (!process.alive) return;
      const { error, err } = fields as { error?: unknown; err?: unknown };
      const bug = err instanceof AssertionFailure || fatal.test(text) || String(error).includes('AssertionFailure');
      this.#world.note(`${this.address}: ${text} ${JSON.stringify(fields)}`);
      if (text.startsWith('The log is cut')) this.#world.coverage.truncations++;
      safety.require(!bug, `${this.address}: ${text}: ${errorText(err ?? error)}`);
    };
    const info = (fields: object, text: string) => {
      if (text.startsWith('HA') || text.startsWith('The '))
        this.#world.note(`${this.address}: ${text} ${JSON.stringify(fields)}`);
    };
    const log: Log = { ...silentLog, info, warn: seen, error: seen, child: () => log };
    return log;
  }
}

function waitingAnswer(
  key: string,
  first: AppendResult,
  endOffset: number,
  queueId: number,
  nowMs: number,
): PendingSend {
  return {
    request: null as unknown as RemotingCommand,
    connection: null as unknown as Connection,
    endOffset,
    sinceMs: nowMs,
    code: ResponseCode.SUCCESS,
    queueId,
    queueOffset: first.queueOffset,
    physicalOffset: first.physicalOffset,
    physicalOffsets: null,
    transactionId: key,
    recallHandle: null,
    sentBack: false,
  };
}
