// Parses the settings that a server logs when it starts (`INFO main - brokerRole=SLAVE`), and those that
// `mqadmin getBrokerConfig` prints.
import { keysOfAllReleases } from '../../../../reference-impl/config/keys-at.ts';
import { type Role, roles } from '../../../model/deployment/role.ts';
import { detachedCopy } from './quote.ts';

export interface LoggedSettings {
  readonly file: string;
  readonly atMs: number | null;
  /** The values, keyed by Java field name. A log may lack any of them. */
  readonly fields: Map<string, { readonly value: string; readonly line: number }>;
}

const logged = /([a-zA-Z]\w*)=(.*)/y;
const banner = /^={6,}(?:.*: )?([^\s=]+:\d+)={6,}$/;
const printed = /^(\w+) *= *(.*)$/;
/** A server lists all of its settings within this time. */
const listingMs = 10_000;
const valueMax = 4000;
const serversMax = 2000;

const keysByRole = new Map(roles.map((role) => [role, new Set(Object.keys(keysOfAllReleases(role)))]));
const allKeys = new Set([...keysByRole.values()].flatMap((keys) => Array.from(keys)));

/**
 * Returns the configuration key for a logged Java field name. For example, RocketMQ reports the key `enableBatchPush`
 * as `isEnableBatchPush`.
 */
export function keyOfField(field: string): string {
  return allKeys.has(field) ? field : field.replace(/^is([A-Z])/, (_, first: string) => first.toLowerCase());
}

/**
 * Guesses the server's role from the number of keys that each role knows; null for a tie. The roles overlap:
 * NameServers know a controller's keys, and proxies some of a broker's.
 */
export function guessRoleFromSettings({ fields }: LoggedSettings): Role | null {
  const known = (role: Role) =>
    [...fields.keys()].filter((field) => keysByRole.get(role)!.has(keyOfField(field))).length;
  const most = Math.max(...roles.map(known));
  const best = roles.filter((role) => known(role) === most);
  if (best.length === 2 && best.includes('namesrv') && best.includes('controller')) return 'controller';
  if (best.length === 2 && best.includes('broker') && best.includes('proxy')) return 'broker';
  return best.length === 1 ? best[0]! : null;
}

/** Collects the settings that one process logged. If it started several times, those of the latest start are kept. */
export class LoggedSettingsReader {
  readonly #file: string;
  readonly #process: string;
  readonly #all: Map<string, LoggedSettings>;
  #ofStart: LoggedSettings | undefined;
  #ofTool: LoggedSettings | undefined;

  constructor(file: string, process: string, all: Map<string, LoggedSettings>) {
    this.#file = file;
    this.#process = process;
    this.#all = all;
  }

  /** Records the setting in a log line, if the line has one. The line's message begins at index `start`. */
  takeLogged(text: string, start: number, line: number, atMs: number | null): void {
    logged.lastIndex = start;
    const [, field, value] = logged.exec(text) ?? [];
    if (field === undefined || !allKeys.has(keyOfField(field))) return;
    const current = this.#ofStart;
    const isNew =
      current === undefined ||
      current.fields.keys().next().value === field ||
      Math.abs((atMs ?? 0) - (current.atMs ?? 0)) > listingMs;
    if (isNew) this.#ofStart = this.#begin(this.#process, atMs);
    add(this.#ofStart!, field, value!, line);
  }

  /** Processes a line without a log header, and returns whether it is part of the output of `getBrokerConfig`. */
  takePrinted(text: string, line: number): boolean {
    const address = banner.exec(text)?.[1];
    if (address !== undefined) {
      this.#ofTool = this.#begin(detachedCopy(address), null);
      return true;
    }
    const [, field, value] = (this.#ofTool && printed.exec(text)) ?? [];
    if (field !== undefined && allKeys.has(keyOfField(field))) add(this.#ofTool!, field, value!, line);
    return field !== undefined;
  }

  /**
   * Begins a new list of settings for a server. It replaces the stored list only if it is at least as recent, because
   * rotated files are not read in time order.
   */
  #begin(server: string, atMs: number | null): LoggedSettings {
    const settings = { file: this.#file, atMs, fields: new Map() };
    const known = this.#all.get(server);
    if (known === undefined ? this.#all.size < serversMax : (known.atMs ?? 0) <= (atMs ?? 0))
      this.#all.set(server, settings);
    return settings;
  }
}

function add({ fields }: LoggedSettings, field: string, value: string, line: number): void {
  fields.set(detachedCopy(field), { value: detachedCopy(value.slice(0, valueMax)), line });
}
