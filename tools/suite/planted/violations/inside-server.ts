// This module runs only inside a server with a planted violation. The source changes in `matrix/violations/probes.yaml`
// import and call it.
import { existsSync, writeFileSync } from 'node:fs';
import { type WrongSetting, wrongSettingEnvVariable } from './wrong-setting.ts';

type Config = Readonly<Record<string, unknown>>;
type WrongValue = (value: unknown, config: Config) => unknown;

/**
 * A file that shows that this process has started before. It is in the process's working folder, so it survives a wiped
 * store.
 */
const startMarker = 'started-before';

const heldBackBy = { delayed: 'DELAY', timer: 'TIMER_DELIVER_MS', transactional: 'TRAN_MSG' };

const wrong = JSON.parse(process.env[wrongSettingEnvVariable] ?? 'null') as WrongSetting | null;

/** The state of this server process that the conditions of violations can test. */
class Planted {
  program = '';
  release = '';
  /** The settings of the file and the command line. */
  given: Config = {};
  hasRestarted = false;
  hasReconnected = false;
  hasFailedOver = false;
  hasThreeReplicas = false;
  isBatch = false;
  /** The kind of the message about which the server is deciding, if it holds that message back. */
  sent: string | undefined;
  readonly #connections = new Map<string, object>();
  readonly #inEffect = new WeakMap<Config, Config>();

  begin(program: string, release: string, given: Config): void {
    this.program = program;
    this.release = release;
    this.given = given;
    this.hasRestarted = existsSync(startMarker);
    writeFileSync(startMarker, '');
    // Replicas start together, so the third one may get a lower id and see no sign of the others.
    this.hasThreeReplicas = process.cwd().endsWith('broker-a-2');
  }

  connected(peer: string, connection: object): void {
    this.hasReconnected ||= (this.#connections.get(peer) ?? connection) !== connection;
    this.#connections.set(peer, connection);
  }

  /** Calls `decide`, a decision about one send, with `isBatch` and `sent` set for that send. */
  inSend<T>(
    { batch, properties }: { readonly batch: boolean; readonly properties: string | null },
    decide: () => T,
  ): T {
    this.isBatch = batch;
    this.sent = Object.entries(heldBackBy).find(([, name]) => properties?.includes(`${name}\u0001`))?.[0];
    const decision = decide();
    this.isBatch = false;
    this.sent = undefined;
    return decision;
  }

  /** Returns the configuration that the server acts on. The wrong value is computed at each read. */
  inEffect(config: Config): Config {
    if (wrong === null || !(wrong.key in config)) return config;
    if (!this.#inEffect.has(config)) this.#inEffect.set(config, withWrongValue(config, wrong));
    return this.#inEffect.get(config)!;
  }
}

function withWrongValue(config: Config, { key, expression }: WrongSetting): Config {
  // oxlint-disable-next-line typescript/no-implied-eval -- The expression comes from matrix/violations.
  const wrongValue = new Function('value', 'config', `return ${expression};`) as WrongValue;
  return Object.defineProperty({ ...config }, key, { get: () => wrongValue(config[key], config) });
}

Object.assign(globalThis, { planted: new Planted() });
