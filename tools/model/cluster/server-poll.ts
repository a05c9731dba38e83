import { versionText } from '../../../reference-impl/remoting/version-text.ts';
import type { ReadOnlyClient } from './read-only-client.ts';
import type { ServerRole } from './server.ts';
import type { ServerSnapshot } from './snapshot.ts';
import type { UncheckedItem } from './unchecked.ts';
import { isTimeout, isFrameTooLarge, refusalText, type UnreachableReason, classifyUnreachable } from './unreachable.ts';

/**
 * Sends the requests to one server during one poll. After a timeout it sends no more, because the server may still be
 * busy.
 */
export class ServerPoll {
  readonly address: string;
  readonly role: ServerRole;
  readonly unchecked: UncheckedItem[] = [];
  readonly #client: ReadOnlyClient;
  #unreachable: UnreachableReason | null = null;
  #hasResponded = false;
  #isBusy = false;

  constructor(client: ReadOnlyClient, role: ServerRole, address: string) {
    this.#client = client;
    this.role = role;
    this.address = address;
  }

  get server(): Omit<ServerSnapshot, 'settings'> {
    const { address, role } = this;
    const version = this.#client.versionOf(address);
    const release = version === undefined ? null : releaseOf(version);
    return { name: address, role, address, release, unreachable: this.#unreachable };
  }

  /** Sends a request, and returns null if it fails. `what` names the missing value in `unchecked`. */
  async request<T>(what: string, send: () => Promise<T>): Promise<T | null> {
    if (this.#isBusy) return this.skip(what, 'not requested, because the previous request timed out');
    if (this.#unreachable !== null) return null;
    try {
      const response = await send();
      this.#hasResponded = true;
      return response;
    } catch (thrown) {
      // If the server has already responded in this poll, a timeout means only that it is busy: a healthy server can
      // time out on an expensive request.
      this.#isBusy = this.#hasResponded && isTimeout(thrown);
      // An oversized frame shows that the server is alive only if it has responded before. Otherwise the huge frame
      // length may just be the first bytes of another protocol.
      const isAlive = this.#isBusy || (this.#hasResponded && isFrameTooLarge(thrown));
      this.#unreachable = isAlive ? null : classifyUnreachable(thrown);
      this.#hasResponded ||= this.#unreachable === null;
      return this.skip(what, refusalText(thrown));
    }
  }

  skip(what: string, reason: string): null {
    if (this.#unreachable === null) this.unchecked.push({ subject: this.address, what, reason });
    return null;
  }
}

/** Converts an `MQVersion` to a release such as `5.3.3`; null for anything but a release of 4.0 or later. */
function releaseOf(version: number): string | null {
  const [, ...parts] = /^V(\d+)_(\d+)_(\d+)/.exec(versionText(version)) ?? [];
  return parts.length === 0 ? null : parts.join('.');
}
