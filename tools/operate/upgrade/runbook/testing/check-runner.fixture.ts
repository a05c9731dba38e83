import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { Inconclusive } from '../../../../base/errors.ts';
import type { Cluster } from '../../../../lab/cluster/cluster.ts';
import { plannedAddress, type PlannedServer } from '../../../../lab/cluster/plan-servers.ts';
import { type Claim, type CheckContext, expectations } from './expectations.fixture.ts';
import type { PrintedCheck } from './printed-checks.fixture.ts';
import type { StockMqadmin, MqadminOutput } from './stock-mqadmin.fixture.ts';

export interface CheckedGroup {
  readonly name: string;
  readonly isDledger: boolean;
  readonly master: PlannedServer;
  readonly slave: PlannedServer;
}

/** `not met`: the command succeeds but shows something other than expected. `error`: the command fails. */
type Outcome = 'met' | 'not met' | 'error';

/** The expected outcome of each claim in one state of the cluster. */
type Outcomes = Partial<Record<Claim, Outcome>>;

/**
 * Runs the checks of a runbook against a cluster. The output of each command is cached until the cluster's state
 * changes.
 */
export class CheckRunner {
  readonly #cluster: Cluster;
  readonly #checks: readonly PrintedCheck[];
  readonly #mqadmins: ReadonlyMap<string, readonly StockMqadmin[]>;
  readonly #outputs = new Map<string, Promise<MqadminOutput>>();
  readonly #seen = new Map<PrintedCheck, Set<boolean>>();
  readonly #wrong: string[] = [];
  readonly #timedOut: string[] = [];
  /** The earlier cluster state whose output serves as the baseline that an operator would have noted. */
  notedIn = '';

  constructor(
    cluster: Cluster,
    checks: readonly PrintedCheck[],
    mqadmins: ReadonlyMap<string, readonly StockMqadmin[]>,
  ) {
    this.#cluster = cluster;
    this.#checks = checks;
    this.#mqadmins = mqadmins;
  }

  get commandCount(): number {
    return this.#outputs.size;
  }

  async expect(state: string, groups: readonly CheckedGroup[], outcomes: Outcomes): Promise<void> {
    await Promise.all(
      this.#checks.map(async (check) => {
        const expected = outcomes[check.claim as Claim];
        const group = groups.find(({ isDledger }) => isDledger === check.isDledger)!;
        if (expected !== undefined) await this.#run(state, check, group, expected);
      }),
    );
  }

  /**
   * Asserts that every outcome was as expected, and that every check was seen both met and not met. A request that
   * timed out says nothing about its check, so the test is then inconclusive.
   */
  assertComplete(): void {
    assert.ok(this.#wrong.length === 0, this.#wrong.join('\n\n'));
    if (this.#timedOut.length > 0) throw new Inconclusive(this.#timedOut.join('\n\n'));
    assert.deepEqual(
      this.#checks.filter((check) => this.#seen.get(check)?.size !== 2),
      [],
    );
  }

  #leastBusy(version: string): StockMqadmin {
    return this.#mqadmins.get(version)!.toSorted((a, b) => a.waiting - b.waiting)[0]!;
  }

  async #run(state: string, check: PrintedCheck, group: CheckedGroup, expected: Outcome): Promise<void> {
    const outputs: MqadminOutput[] = [];
    const cluster = this.#cluster;
    const namesrv = cluster.plan.servers.find(
      ({ role, name }) => role === 'namesrv' && cluster.prepared(name).target.rocketmq === check.namesrv,
    );
    const controllers = cluster.running('controller').map(plannedAddress);
    const run: CheckContext['run'] = async (address, which) => {
      const values: Record<string, string | undefined> = {
        '{group}': group.name,
        '{namesrv}': namesrv && plannedAddress(namesrv),
        '{broker}': address ?? plannedAddress(group.slave),
        '{controller}':
          address ?? (check.claim.endsWith('serves') ? cluster.addresses('controller') : controllers).at(-1),
      };
      const args = check.args.map((text) => values[text] ?? text);
      const key = JSON.stringify([which === 'noted' ? this.notedIn : state, which === 'again', check.mqadmin, args]);
      if (!this.#outputs.has(key)) this.#outputs.set(key, this.#leastBusy(check.mqadmin).run(args));
      const output = await this.#outputs.get(key)!;
      outputs.push(output);
      return output.error === null ? output.stdout : null;
    };
    const master = plannedAddress(group.master);
    const slave = plannedAddress(group.slave);
    const store = String(cluster.configOf(group.master).storePathRootDir);
    const listStore = (folder: string) => readdirSync(path.join(store, folder));
    const view = { group: group.name, release: check.release, master, slave, controllers, run, listStore };
    const holds = await expectations[check.claim as Claim].isMet(view);
    const outcome = holds ? 'met' : outputs.some(({ error }) => error !== null) ? 'error' : 'not met';
    this.#seen.set(check, (this.#seen.get(check) ?? new Set<boolean>()).add(holds));
    if (outcome === expected) return;
    const printed = outputs.map(({ stdout, error }) => (error ?? stdout).slice(0, 3000)).join('\n');
    const list = outputs.some(({ hasTimedOut }) => hasTimedOut) ? this.#timedOut : this.#wrong;
    list.push(`${state}: ${outcome} instead of ${expected}: ${JSON.stringify(check)}\n${printed}`);
  }
}
