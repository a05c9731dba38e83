/** A broker's answer about its role and its log. */
export interface RoleReport {
  readonly broker: string;
  readonly pid: number | null;
  readonly isMaster: boolean;
  /** The last epoch of its log, or 0 if it has none. */
  readonly epoch: number;
  readonly atMs: number;
}

/**
 * Tells which reports of the master role are a broker's claim to an epoch.
 *
 * A broker inherits epochs: from its master as a slave, and from its store at a start, when it reports the role of its
 * configuration until the controllers assign one. It then reports the master role before it writes its own epoch, so
 * the inherited one is no claim during a role switch.
 */
export class MasterClaims {
  /** Each broker's last report of an inherited epoch. */
  readonly #inherited = new Map<string, RoleReport>();
  readonly #roleSwitchMs: () => number;

  /** `roleSwitchMs` returns an upper bound on the time that a broker takes to switch roles. */
  constructor(roleSwitchMs: () => number) {
    this.#roleSwitchMs = roleSwitchMs;
  }

  /** Takes each broker's reports in order. */
  isClaim(report: RoleReport): boolean {
    const inherited = this.#inherited.get(report.broker);
    if (inherited === undefined || isInherited(report, inherited)) {
      this.#inherited.set(report.broker, report);
      return false;
    }
    const isSwitching = report.atMs - inherited.atMs < this.#roleSwitchMs();
    // A restarted master that resumes its epoch writes that entry again, and shows the one before in between.
    const isRewriting = inherited.isMaster && report.epoch < inherited.epoch;
    const isExcused = isSwitching && (report.epoch === inherited.epoch || isRewriting);
    return report.epoch > 0 && !isExcused;
  }
}

function isInherited({ pid, isMaster, epoch }: RoleReport, previous: RoleReport): boolean {
  const isAsStarted = previous.isMaster && epoch === previous.epoch;
  return !isMaster || pid !== previous.pid || isAsStarted;
}
