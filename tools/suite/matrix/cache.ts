import * as fs from 'node:fs';
import path from 'node:path';
import type { ScenarioResult, Verdict } from '../report/types.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';

/** The maximum number of cached cells. The least recently used are evicted first. */
const entriesMax = 800;
/**
 * The verdicts that are cached, because a rerun would only repeat them. Failures are rerun so that their evidence is
 * fresh. Unsupported cells are rerun because the cause may be a program missing on this machine.
 */
export const cacheableVerdicts: readonly Verdict[] = ['pass', 'deviates'];

export interface CellResult {
  readonly result: ScenarioResult;
  readonly folder: string;
}

/** Copies a cell's evidence to the same relative path in another run folder. */
export function copyEvidence(cell: CellResult | null, to: string): void {
  if (cell === null || cell.result.evidence === null || path.resolve(cell.folder) === path.resolve(to)) return;
  const { result, folder } = cell;
  fs.cpSync(path.join(folder, result.evidence!), path.join(to, result.evidence!), { recursive: true });
}

/** Caches cell results by the hash of all their inputs, as `<folder>/<key>/result.json` plus the evidence. */
export class CellCache {
  readonly #folder: string;
  readonly #kept: readonly Verdict[];

  constructor(folder: string, kept = cacheableVerdicts) {
    this.#folder = folder;
    this.#kept = kept;
    fs.mkdirSync(folder, { recursive: true });
  }

  /** Looks up a cached cell, and marks it as recently used. Returns null on a miss. */
  find(key: string): CellResult | null {
    const folder = path.join(this.#folder, key);
    try {
      const result = JSON.parse(fs.readFileSync(path.join(folder, 'result.json'), 'utf8')) as ScenarioResult;
      fs.utimesSync(folder, new Date(), new Date());
      return { result, folder };
    } catch {
      return null; // missing, being evicted by another run, or truncated by a power loss
    }
  }

  /** Stores a cell if its verdict is cacheable. The entry is written atomically. */
  keep(key: string, cell: CellResult): void {
    if (!this.#kept.includes(cell.result.verdict)) return;
    const scratch = fs.mkdtempSync(path.join(this.#folder, 'new-'));
    copyEvidence(cell, scratch);
    fs.writeFileSync(path.join(scratch, 'result.json'), JSON.stringify(cell.result));
    const entry = path.join(this.#folder, key);
    removeOwned(entry, 'private');
    fs.renameSync(scratch, entry);
  }

  prune(): void {
    const entries = fs.readdirSync(this.#folder).map((name) => path.join(this.#folder, name));
    // Another run may have evicted an entry since the listing.
    const dated = entries.map((entry) => ({
      entry,
      atMs: fs.statSync(entry, { throwIfNoEntry: false })?.mtimeMs ?? 0,
    }));
    const newestFirst = dated.sort((a, b) => b.atMs - a.atMs);
    for (const { entry } of newestFirst.slice(entriesMax)) removeOwned(entry, 'private');
  }
}
