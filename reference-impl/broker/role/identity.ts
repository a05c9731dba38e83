// The permanent id that the controllers assigned to a broker. One line without a newline, separated by `#`:
//   <storePathBrokerIdentity>        clusterName#brokerName#brokerId
//   <storePathBrokerIdentity>-temp   clusterName#brokerName#brokerId#registerCheckCode   code: `ip:port;<creation ms>`
// The temporary file exists while an id is being claimed, so that the claim can be repeated after a crash. Source:
// BrokerMetadata, TempBrokerMetadata, ReplicasManager, 5.3.3.
import type { Disk } from '../../base/disk.ts';
import { replaceFileDurably } from '../../base/durable-file.ts';
import { SwitchlabError } from '../../base/errors.ts';

export interface BrokerIdentity {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
}

/** A broker id that this broker has claimed, but that the controllers have not granted yet. */
export interface ClaimedIdentity extends BrokerIdentity {
  readonly registerCheckCode: string;
}

export function formatIdentity({ clusterName, brokerName, brokerId }: BrokerIdentity): string {
  return `${clusterName}#${brokerName}#${brokerId}`;
}

export function formatClaimedIdentity(applied: ClaimedIdentity): string {
  return `${formatIdentity(applied)}#${applied.registerCheckCode}`;
}

export function parseIdentity(text: string): BrokerIdentity | null {
  const fields = text.split('#');
  return fields.length === 3 ? identityOf(fields) : null;
}

/** Parses the content of the temporary identity file. Returns null if the text is malformed or has no check code. */
export function parseClaimedIdentity(text: string): ClaimedIdentity | null {
  const fields = text.split('#');
  const identity = fields.length === 4 && fields[3] !== '' ? identityOf(fields) : null;
  return identity && { ...identity, registerCheckCode: fields[3]! };
}

function identityOf([clusterName, brokerName, id]: string[]): BrokerIdentity | null {
  const brokerId = Number(id);
  return clusterName && brokerName && /^\d+$/.test(id!) && brokerId >= 1 ? { clusterName, brokerName, brokerId } : null;
}

export type IdentityStep =
  | { readonly next: 'DONE'; readonly brokerId: number }
  | { readonly next: 'APPLY'; readonly applied: ClaimedIdentity }
  | { readonly next: 'ASK_NEXT_ID' };

export class IdentityFiles {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #clusterName: string;
  readonly #brokerName: string;

  /** @param path the path of the identity file, from the setting `storePathBrokerIdentity` */
  constructor(disk: Disk, path: string, clusterName: string, brokerName: string) {
    this.#disk = disk;
    this.#path = path;
    this.#clusterName = clusterName;
    this.#brokerName = brokerName;
  }

  /**
   * Reads the identity files, and returns the next step towards having a broker id. Throws STORE_CORRUPT if the
   * identity belongs to another cluster or broker name, or cannot be read.
   */
  step(): IdentityStep {
    if (this.#disk.exists(this.#path))
      return {
        next: 'DONE',
        brokerId: this.#requireOwnIdentity(parseIdentity(this.#disk.readText(this.#path))).brokerId,
      };
    const applied = this.#disk.exists(this.#temp) ? parseClaimedIdentity(this.#disk.readText(this.#temp)) : null;
    if (applied === null || applied.clusterName !== this.#clusterName || applied.brokerName !== this.#brokerName) {
      return { next: 'ASK_NEXT_ID' };
    }
    return { next: 'APPLY', applied };
  }

  /** Persists a claim. Must be called before the claim is sent. */
  begin(brokerId: number, registerCheckCode: string): ClaimedIdentity {
    const applied = { clusterName: this.#clusterName, brokerName: this.#brokerName, brokerId, registerCheckCode };
    replaceFileDurably(this.#disk, this.#temp, formatClaimedIdentity(applied));
    return applied;
  }

  /** Atomically writes the granted identity, and then removes the temporary file. */
  grant(applied: ClaimedIdentity): void {
    replaceFileDurably(this.#disk, this.#path, formatIdentity(applied));
    this.#disk.remove(this.#temp);
  }

  refuse(): void {
    this.#disk.remove(this.#temp);
  }

  get #temp(): string {
    return `${this.#path}-temp`;
  }

  #requireOwnIdentity(identity: BrokerIdentity | null): BrokerIdentity {
    if (identity?.clusterName === this.#clusterName && identity.brokerName === this.#brokerName) return identity;
    const expected = `${this.#clusterName}#${this.#brokerName}`;
    throw new SwitchlabError('STORE_CORRUPT', `${this.#path} is not the identity of a broker of ${expected}.`);
  }
}
