import { createHash } from 'node:crypto';
import { setImmediate as settled } from 'node:timers/promises';
import type { Command, Request, Send, SimulatorEvent } from './protocol.ts';
import { type Simulator, SimulatorError } from './simulator.ts';

/** The wall clock at the start of every simulation. It is in the past, so that real files count as new. */
export const epochMs = Date.UTC(2025, 0, 1);
/** The lab's periodic work shares this period, so that it needs few steps. */
export const tickMs = 200;
/** No schedule takes this long, unless the lab waits for something without a deadline. */
const longestMs = 4 * 3_600_000;

export interface Response {
  readonly atMs: number;
  /** Undefined if the server did not respond. */
  readonly code?: number;
  readonly fields: Readonly<Record<string, string>>;
  /** Equal bodies are the same object. */
  readonly body: Buffer;
}

/**
 * One run of a simulator from a seed. The clock advances only when all of the lab's code waits for it, so that code is deterministic as
 * long as it awaits nothing but this class.
 */
export class Simulation {
  nowMs = epochMs;
  readonly #simulator: Simulator;
  readonly #commands: Command[];
  readonly #hash = createHash('sha1');
  readonly #listeners = new Set<(event: SimulatorEvent) => void>();
  readonly #tickers: (() => void)[] = [];
  readonly #waits = new Set<{
    readonly endMs: number;
    readonly isMet: () => boolean;
    readonly resolve: (isMet: boolean) => void;
  }>();
  readonly #calls = new Map<number, (event: SimulatorEvent) => void>();
  readonly #bodies: Buffer[] = [];
  #lastId = 0;
  #nextTickMs = epochMs;
  #failure: { readonly thrown: unknown } | undefined;

  constructor(simulator: Simulator, seed: number) {
    simulator.clear();
    this.#simulator = simulator;
    this.#commands = [{ do: 'begin', seed, epochMs }];
  }

  get folder(): string {
    return this.#simulator.folder;
  }

  /** Covers every event and the scheduling so far. */
  get digest(): string {
    return this.#hash.copy().digest('hex').slice(0, 16);
  }

  /** Advances the clock until `script` is done, and then kills all processes. Their files remain. */
  async run<T>(script: () => Promise<T>, stop?: AbortSignal): Promise<T> {
    const done: T[] = [];
    this.background(script().then((result) => done.push(result)));
    for (await settled(); done.length === 0; await settled()) {
      if (this.#failure !== undefined) throw this.#failure.thrown;
      if (this.nowMs > epochMs + longestMs) throw new SimulatorError('The simulation does not end.');
      stop?.throwIfAborted();
      if (!this.#resumeWaits()) await this.#step();
    }
    await this.#simulator.step({ commands: [...this.#commands, { do: 'end' }], untilMs: 0 });
    return done[0]!;
  }

  /** An error of this work ends the run. */
  background(work: Promise<unknown>): void {
    work.catch((thrown: unknown) => (this.#failure ??= { thrown }));
  }

  /** Takes effect before the clock advances. */
  tell(command: Command): void {
    this.#commands.push(command);
  }

  on<Kind extends SimulatorEvent['kind']>(kind: Kind, listener: (event: SimulatorEvent<Kind>) => void): void {
    this.#listeners.add((event) => event.kind === kind && listener(event as never));
  }

  everyTick(action: () => void): void {
    this.#tickers.push(action);
  }

  async sleep(ms: number): Promise<void> {
    await this.until(() => false, ms);
  }

  /** Returns false at the deadline. */
  until(isMet: () => boolean, deadlineMs: number): Promise<boolean> {
    return new Promise((resolve) => void this.#waits.add({ endMs: this.nowMs + deadlineMs, isMet, resolve }));
  }

  async request(
    address: string,
    code: number,
    fields: Request['fields'] = {},
    more?: Partial<Request>,
  ): Promise<Response> {
    const event = await this.#call<'response'>({ do: 'request', address, code, fields, isUrgent: true, ...more });
    return {
      atMs: event.atMs,
      code: event.code,
      fields: event.fields ?? {},
      body: this.#bodies[event.bodyNumber ?? -1] ?? noBody,
    };
  }

  send(send: Omit<Send, 'do'>): Promise<SimulatorEvent<'sent'>> {
    return this.#call<'sent'>({ do: 'send', ...send });
  }

  #call<Kind extends 'response' | 'sent'>(command: Request | Send): Promise<SimulatorEvent<Kind>> {
    const id = ++this.#lastId;
    this.tell({ ...command, id });
    return new Promise((resolve) => void this.#calls.set(id, resolve as (event: SimulatorEvent) => void));
  }

  /** Returns whether any wait has ended. */
  #resumeWaits(): boolean {
    const { size } = this.#waits;
    for (const wait of this.#waits) {
      const isMet = wait.isMet();
      if (!isMet && wait.endMs > this.nowMs) continue;
      this.#waits.delete(wait);
      wait.resolve(isMet);
    }
    return this.#waits.size < size;
  }

  async #step(): Promise<void> {
    if (this.nowMs >= this.#nextTickMs) {
      this.#nextTickMs += tickMs;
      for (const action of this.#tickers) action();
    }
    const untilMs = Math.min(this.#nextTickMs, ...Array.from(this.#waits, ({ endMs }) => endMs)) - epochMs;
    const result = await this.#simulator.step({ commands: this.#commands.splice(0), untilMs });
    this.#hash.update(JSON.stringify(result));
    this.nowMs = epochMs + result.nowMs;
    for (const event of result.events) {
      if (event.kind === 'response' && event.body !== undefined) this.#bodies.push(Buffer.from(event.body, 'base64'));
      if ('id' in event) {
        this.#calls.get(event.id)!(event);
        this.#calls.delete(event.id);
      } else for (const listener of this.#listeners) listener(event);
    }
  }
}

const noBody = Buffer.alloc(0);
