// Runs inside a server that has a violation, and nowhere else. `matrix/violations/probes.yaml` imports it and calls it.
import { existsSync, writeFileSync } from 'node:fs';
import { type WrongSetting, wrongSettingVariable } from './wrong-setting.ts';

type Config = Readonly<Record<string, unknown>>;
type WrongValue = (value: unknown, config: Config) => unknown;

/** In the working folder of the process, where it outlasts a wiped store. */
const startMarker = 'started-before';

const wrong = JSON.parse(process.env[wrongSettingVariable] ?? 'null') as WrongSetting | null;

/** What the conditions of violations can ask about this process. */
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
  readonly #connections = new Map<string, object>();
  readonly #inEffect = new WeakMap<Config, Config>();

  begin(program: string, release: string, given: Config): void {
    this.program = program;
    this.release = release;
    this.given = given;
    this.hasRestarted = existsSync(startMarker);
    writeFileSync(startMarker, '');
  }

  connected(peer: string, connection: object): void {
    this.hasReconnected ||= (this.#connections.get(peer) ?? connection) !== connection;
    this.#connections.set(peer, connection);
  }

  /** Runs a decision about one send. */
  inSend<T>(isBatch: boolean, decide: () => T): T {
    this.isBatch = isBatch;
    const decision = decide();
    this.isBatch = false;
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
