import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';

/** A broker's identity files, which show how far its registration has got. */
export class IdentityFile {
  readonly #path: string;

  constructor(trial: Trial, server: PlannedServer) {
    const config = trial.cluster.configOf(server);
    this.#path = path.join(String(config.storePathRootDir), 'brokerIdentity');
  }

  /** Whether the broker has stored its assigned id. */
  get isFinal(): boolean {
    return existsSync(this.#path);
  }

  /** The id that the broker is applying for, or null if it is not applying. */
  get appliedId(): number | null {
    const file = `${this.#path}-temp`;
    // The format is `cluster#brokerName#id#checkCode`. The file is empty while it is being written.
    const id = existsSync(file) ? Number(readFileSync(file, 'utf8').split('#')[2]) : Number.NaN;
    return Number.isInteger(id) ? id : null;
  }

  lose(): void {
    rmSync(this.#path);
  }
}
