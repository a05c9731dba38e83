import path from 'node:path';
import type { SendAttempt } from '../judge/history/ledger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { createLedger, type Ledger } from '../traffic/ledger-files.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { type ClientProgram, startProgram, type StockClient } from './client-program.ts';
import { namesrvAddressesForClient } from './namesrv-access.ts';
import { programEnvironment, type ProgramEvent, protocolReader } from './protocol.ts';
import { sendAttemptFromEvent, deliveryFromEvent } from './rows.ts';
import { stockGroup } from './stock-topic.ts';

type Environment = Readonly<Record<string, string>>;

export interface ClientPairOptions {
  readonly cluster: Cluster;
  /** The address of a Proxy, for a gRPC client. */
  readonly endpoint?: string;
  readonly topic: string;
  readonly client: StockClient;
  readonly messages: number;
  readonly perSecond: number;
  /** The folder for the ledger and the clients' logs. */
  readonly folder: string;
}

/**
 * Long enough for a JVM to start and send all messages on a busy machine. A client may poll routes only every 30 s, and
 * a send to a frozen broker takes three attempts of 3 s.
 */
const producedDeadline = { deadlineMs: 120_000, pollMs: 10 };
/** A pull from a frozen broker times out after 30 s, and the next pull may use a route that is 30 s old. */
const deliveredDeadline = { deadlineMs: 90_000 };

/** A stock producer and a stock push consumer on one topic, each in its own process, with their ledger. */
export class ClientPair implements AsyncDisposable {
  readonly ledger: Ledger;
  readonly #options: ClientPairOptions;
  readonly #acknowledged = new Set<string>();
  readonly #delivered = new Set<string>();
  readonly #resources = new AsyncDisposableStack();
  #producer!: ClientProgram;
  #consumer: ClientProgram | null = null;

  constructor(options: ClientPairOptions) {
    this.#options = options;
    this.ledger = this.#resources.use(createLedger(options.folder));
  }

  /**
   * Starts the consumer and the producer, and resolves when both are running. The producer starts sending as soon as
   * its client is ready.
   */
  async start(): Promise<void> {
    const env = await this.#environment();
    this.#consumer = await this.#run('consumer', [], env, (event) => {
      this.#delivered.add(event.id);
      this.ledger.delivered(deliveryFromEvent(event, this.#options.topic));
    });
    await this.#startProducer(env);
  }

  /** Runs only the producer, until its first send succeeds or fails. Throws like `produced`. */
  async firstSend(): Promise<SendAttempt> {
    await this.#startProducer(await this.#environment());
    const look = this.#checked(() => this.ledger.attempts[0]);
    const first = await until('the first send has completed', look, Boolean, producedDeadline);
    await this.#producer[Symbol.asyncDispose]();
    return first!;
  }

  /** Resolves when `count` messages are acknowledged. Throws `ProcessExit`, or `ConditionFailure` at the deadline. */
  async produced(count: number): Promise<void> {
    const look = this.#checked(() => ({
      acknowledged: this.#acknowledged.size,
      lastSend: this.ledger.attempts.at(-1),
    }));
    const enough = ({ acknowledged }: ReturnType<typeof look>) => acknowledged >= count;
    await until(`${count} messages are acknowledged`, look, enough, producedDeadline);
  }

  /** Resolves when the consumer has received a message. Throws like `produced`. */
  async receiving(): Promise<void> {
    const look = this.#checked(() => this.#delivered.size);
    await until('a message is delivered', look, (count) => count > 0, deliveredDeadline);
  }

  /** Resolves when every message is acknowledged, and delivered or overdue. */
  async finished(): Promise<void> {
    await this.produced(this.#options.messages);
    await this.#producer.ended;
    const missing = this.#checked(() => this.#acknowledged.difference(this.#delivered).size);
    await until('every message was delivered', missing, (count) => count === 0, deliveredDeadline).catch(leaveToJudge);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }

  async #environment(): Promise<Environment> {
    const { cluster, endpoint, topic } = this.#options;
    const namesrvAddr = (await namesrvAddressesForClient(cluster, this.#resources)).join(';');
    return programEnvironment({ namesrvAddr, endpoint, topic, group: stockGroup, account: cluster.plan.account });
  }

  async #startProducer(env: Environment): Promise<void> {
    const { topic, messages, perSecond } = this.#options;
    this.#producer = await this.#run('producer', [String(messages), String(perSecond)], env, (event) => {
      if (event.event === 'acknowledged') this.#acknowledged.add(event.id);
      if (event.event !== 'sent') this.ledger.attempted(sendAttemptFromEvent(event, topic));
    });
  }

  async #run(
    program: 'producer' | 'consumer',
    args: readonly string[],
    environment: Environment,
    onEvent: (event: ProgramEvent) => void,
  ): Promise<ClientProgram> {
    const { client, folder: evidence } = this.#options;
    const folder = path.join(evidence, program);
    const logFile = path.join(evidence, `${program}.log`);
    const title = `${program} of ${client.name}`;
    const line = await client.command(program, args, folder);
    const run = { ...line, env: { ...line.env, ...environment }, title, folder, logFile };
    return this.#resources.use(await startProgram(run, protocolReader(onEvent)));
  }

  /** Makes a poll throw once a program has failed. */
  #checked<T>(poll: () => T): () => T {
    return () => {
      const failure = this.#producer.failure ?? this.#consumer?.failure ?? null;
      if (failure !== null) throw failure;
      return poll();
    };
  }
}

/**
 * Swallows the timeout of a wait, because the ledger check reports the missing messages. Any other error is rethrown.
 */
function leaveToJudge(thrown: unknown): void {
  if (!(thrown instanceof ConditionFailure)) throw thrown;
}
