// Records the requests between brokers and controllers on the wire, so that their periods can be measured on any
// server.
import { ScenarioError, Unsupported } from '../../base/errors.ts';
import type { PortSource } from '../machine/ports.ts';
import { openRelay } from '../network/relay.ts';
import type { PlannedClientLink, PlannedLink } from './plan-links.ts';

interface RecordedRequest {
  readonly code: number;
  readonly atMs: number;
}

const responseFlag = 1;

export class RequestLog {
  readonly #ports: PortSource | null;
  readonly #requests = new Map<string, RecordedRequest[]>();

  /** @param ports provides the ports for the recording relays. If null, no requests are recorded. */
  constructor(ports: PortSource | null) {
    this.#ports = ports;
  }

  /** Puts a recording relay before `upstream` if this link is recorded, and returns the address to forward to. */
  async tap(link: PlannedLink | PlannedClientLink, upstream: string, resources: AsyncDisposableStack): Promise<string> {
    const roles = new Set(['role' in link.from ? link.from.role : null, link.to.role]);
    if (this.#ports === null || !roles.has('broker') || !roles.has('controller')) return upstream;
    const requests: RecordedRequest[] = [];
    this.#requests.set(keyOf(link.from.name, link.to.name), requests);
    const record = ({ code, flag }: { readonly code: number; readonly flag: number }) => {
      if ((flag & responseFlag) === 0) requests.push({ code, atMs: Date.now() });
    };
    const listen = `127.0.0.1:${await this.#ports.reserve()}`;
    resources.use(await openRelay({ listen, upstream, dialler: {}, server: {}, watch: () => record }));
    return listen;
  }

  /** Returns the times, from `sinceMs` on, at which `from` sent a request with this code to `to`. */
  timesOf(code: number, from: string, to: string, sinceMs: number): number[] {
    if (this.#ports === null)
      throw new ScenarioError('This step needs "Given the requests between brokers and controllers are recorded".');
    const requests = this.#requests.get(keyOf(from, to));
    if (requests === undefined) throw new Unsupported(`${from} connects to ${to} directly, so nothing can record it.`);
    return requests.filter((request) => request.code === code && request.atMs >= sinceMs).map(({ atMs }) => atMs);
  }
}

const keyOf = (from: string, to: string) => `${from} to ${to}`;
