// Restarts a replica with parts of its store missing, or rolled back to an earlier state.
import { globSync, statSync } from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { removeOwnedAsync } from '../../machine/ownership.ts';
import { copyTree } from '../../machine/sparse-copy.ts';
import type { Trial } from '../../trial/trial.ts';
import { injectFault, isAlive } from './faults.ts';
import { Listeners } from '../../../base/listeners.ts';

/** The files that make up each part of a store, as glob patterns relative to the store's folder. */
export const storePartPatterns = {
  log: ['commitlog'],
  queues: ['consumequeue'],
  'epoch file': ['epochFileCheckpoint*'],
  checkpoint: ['checkpoint'],
  'timer state': ['timerlog', 'timerwheel*', 'config/timer*'],
  configuration: ['config/*.json', 'config/*.json.bak'],
};

export type StorePart = keyof typeof storePartPatterns;
export const storeParts = Object.keys(storePartPatterns) as StorePart[];

export interface StoreDamage {
  readonly part: StorePart;
  readonly how: 'missing' | 'older';
}

const singles = storeParts.flatMap((part) =>
  (['missing', 'older'] as const).map((how): StoreDamage => ({ part, how })),
);

/** Every way to damage one part of a store, or two different parts. */
export const storeDamageCombinations: readonly (readonly StoreDamage[])[] = [
  ...singles.map((single) => [single]),
  ...singles.flatMap((single, i) =>
    singles
      .slice(i)
      .filter(({ part }) => part !== single.part)
      .map((other) => [single, other]),
  ),
];

export function damageText(damages: readonly StoreDamage[]): string {
  return damages.map(({ part, how }) => `its ${part} ${how}`).join(' and ');
}

/**
 * Returns true if neither an ordinary event nor an operator would cause these damages. An operator or a new disk can
 * remove any part, and a power loss or a snapshot can roll a part back, but no single event does both. Nor does any
 * event roll the queues back behind the checkpoint that is written after them, or the epoch file behind the log of a
 * later epoch.
 */
export function isUnrealisticDamage(damages: readonly StoreDamage[]): boolean {
  const older = damages.filter(({ how }) => how === 'older').map(({ part }) => part);
  const isBehind = (part: StorePart, later: StorePart) => older.includes(part) && !older.includes(later);
  return (
    (older.length > 0 && older.length < damages.length) ||
    isBehind('queues', 'checkpoint') ||
    isBehind('epoch file', 'log')
  );
}

export class StoreDamageInjector {
  readonly applied: StoreDamage[] = [];
  /** Called between the damage and the restart. */
  readonly onDamage = new Listeners<[server: PlannedServer, damages: readonly StoreDamage[]]>();
  readonly #trial: Trial;
  readonly #saved = new Set<StorePart>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Copies a part of every replica's store while it runs. */
  async snapshot(part: StorePart): Promise<void> {
    this.#saved.delete(part);
    for (const server of this.#trial.replicas) {
      const { store, snapshot } = this.#foldersOf(server);
      // Try again if the broker has replaced or deleted a file meanwhile.
      await until(
        `the ${part} of ${server.name} is copied`,
        () => replace(part, snapshot, store),
        () => true,
        this.#trial.within('online'),
      );
    }
    this.#saved.add(part);
  }

  /**
   * Restarts a broker with these damages. The broker is killed if files are to be rolled back, as by a crash. If files
   * are only removed, it is shut down cleanly, as an operator would do.
   */
  async restartWith(server: PlannedServer, damages: readonly StoreDamage[]): Promise<void> {
    const older = damages.filter(({ how }) => how === 'older');
    const unsaved = older.find(({ part }) => !this.#saved.has(part));
    if (unsaved !== undefined)
      throw new ScenarioError(
        `This step requires an earlier step: "a snapshot is taken of each replica's ${unsaved.part}".`,
      );
    if (isAlive(this.#trial, server))
      await injectFault(this.#trial, server, older.length > 0 ? 'killed' : 'terminated');
    const { store, snapshot } = this.#foldersOf(server);
    const absent = damages.find(({ part }) => globSync(storePartPatterns[part], { cwd: store }).length === 0);
    if (absent !== undefined) throw new ScenarioError(`The store of ${server.name} has no ${absent.part} to damage.`);
    for (const { part, how } of damages) await replace(part, store, how === 'older' ? snapshot : null);
    this.onDamage.notify(server, damages);
    this.applied.push(...damages);
    this.#trial.hasDamagedEpochFile ||= damages.some(({ part }) => part === 'epoch file');
    this.#trial.cluster.server(server.name).isWiped = true;
    this.#trial.observe('damaged', server.name, `${server.name} starts with ${damageText(damages)}`);
    await this.#trial.cluster.mend(server);
  }

  #foldersOf(server: PlannedServer): { readonly store: string; readonly snapshot: string } {
    const { config, folder } = this.#trial.cluster.prepared(server.name);
    return { store: String(config.storePathRootDir), snapshot: `${folder}-snapshot` };
  }
}

/** Deletes a part of the store in `target`, and then copies that part from `source`, unless `source` is null. */
async function replace(part: StorePart, target: string, source: string | null): Promise<void> {
  for (const name of globSync(storePartPatterns[part], { cwd: target }))
    await removeOwnedAsync(path.join(target, name), 'private');
  if (source === null) return;
  const names = globSync(
    storePartPatterns[part].flatMap((pattern) => [pattern, `${pattern}/**/*`]),
    { cwd: source },
  );
  const files = names.filter((name) => statSync(path.join(source, name)).isFile()).sort();
  await copyTree(
    files.map((name) => [path.join(source, name), path.join(target, name)]),
    { blocks: true },
  );
}
