import type { Socket } from 'node:net';
import { type ToxicRule, type ByteSink, ToxicStage } from './stage.ts';

/**
 * The last sink of a chain, which writes to the socket. Like Toxiproxy, it closes both directions of the socket at the
 * end of the stream.
 */
class Exit implements ByteSink {
  onRoom: () => void = () => undefined;
  readonly #socket: Socket;
  #hasEnded = false;

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('drain', () => this.onRoom());
  }

  write(bytes: Buffer): boolean {
    return !this.#hasEnded && this.#socket.writable && this.#socket.write(bytes);
  }

  end(): void {
    this.#hasEnded = true;
    this.#socket.destroySoon();
  }
}

/**
 * One direction of a connection. Bytes flow from one socket through one stage per toxic, in order, to the other socket.
 */
export class ConnectionDirection {
  readonly #from: Socket;
  readonly #exit: Exit;
  readonly #stages: ToxicStage[] = [];
  #first: ByteSink;

  constructor(from: Socket, to: Socket, rules: readonly ToxicRule[]) {
    this.#from = from;
    this.#first = this.#exit = new Exit(to);
    for (const rule of rules) this.#stages.push(new ToxicStage(rule, this.#exit));
    this.#join();
    from.on('data', (bytes: Buffer) => this.#take(bytes));
    from.on('end', () => this.#first.end());
    from.on('close', () => {
      // Forward the bytes that were buffered under backpressure before a reset.
      const rest = from.read() as Buffer | null;
      if (rest !== null) this.#first.write(rest, performance.now());
      this.#first.end();
    });
  }

  append(rule: ToxicRule): void {
    this.#stages.push(new ToxicStage(rule, this.#exit));
    this.#join();
  }

  /** Replaces a stage. Its buffered bytes are moved to the new stage and delayed by the new rule. */
  replace(index: number, rule: ToxicRule): void {
    const stage = new ToxicStage(rule, this.#after(index));
    const [old] = this.#stages.splice(index, 1, stage);
    old!.continueTo(stage);
    old!.empty();
    this.#join();
  }

  remove(index: number): void {
    const [old] = this.#stages.splice(index, 1);
    old!.remove();
    this.#join();
  }

  cancel(): void {
    for (const stage of this.#stages) stage.cancel();
  }

  #take(bytes: Buffer): void {
    if (!this.#first.write(bytes, performance.now())) this.#from.pause();
  }

  #after(index: number): ByteSink {
    return this.#stages[index + 1] ?? this.#exit;
  }

  /**
   * Connects each stage to the next, including the backpressure callback. It works backwards, so that every stage
   * writes to one that is already connected.
   */
  #join(): void {
    for (let i = this.#stages.length - 1; i >= 0; i--) {
      const stage = this.#stages[i]!;
      const after = this.#after(i);
      after.onRoom = () => stage.continueTo(after);
      stage.continueTo(after);
    }
    this.#first = this.#stages[0] ?? this.#exit;
    this.#first.onRoom = () => this.#from.resume();
    this.#from.resume();
  }
}
