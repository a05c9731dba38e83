// Keeps what a rehearsal has measured, so that new `--accept` entries need no second rehearsal. The file is a cache: it
// is used only by the version of Switchlab that wrote it, and only for the same inputs.
import { hash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { filesBelow } from '../../../lab/machine/results-contents.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { PlanStepResult } from '../../../lab/upgrade/run/plan-result.ts';
import { hashOfSources, hashOfTarget } from '../../../suite/matrix/content-hash.ts';
import { readJsonOrNull } from '../follow/progress.ts';
import { isWrittenForUser } from './earlier-run.ts';
import type { Rehearsal, RehearsalResult } from './rehearsal.ts';
import type { RehearseArguments, ResolvedRequest } from './request.ts';

const savedFile = 'server-logs/result.json';
/** The options that change nothing that is measured. Any other option counts as an input. */
const neutralOptions = new Set(['accept', 'name', 'folder', 'language', 'verbose', 'changes', 'json', 'step']);

interface SavedRehearsal {
  readonly inputs: string;
  /** When the rehearsal ended, in ISO 8601. */
  readonly ended: string;
  /** The names of each group's first master, and of the leading controller. The script follows from them. */
  readonly masters: readonly (readonly [group: string, name: string])[];
  readonly leader?: string | undefined;
  readonly result: Omit<RehearsalResult, 'script' | 'masters' | 'run'>;
  readonly run: Omit<RehearsalResult['run'], 'steps'>;
  readonly steps: readonly Omit<PlanStepResult, 'step'>[];
}

export interface RestoredRehearsal {
  readonly result: RehearsalResult;
  readonly ended: string;
}

/**
 * Returns a digest of everything that can affect what a rehearsal measures. The `--accept` file counts only where it
 * changes the steps.
 * @param argumentOf returns a target as `--target` would name it
 */
export function digestOfInputs(
  options: RehearseArguments,
  settings: ResolvedRequest['settings'],
  rehearsal: Pick<Rehearsal, 'script'>,
  argumentOf: (target: Target) => string,
): string {
  const { servers, plan, from, to, stores, access, auxiliaryFiles, proxies = [] } = settings;
  const deciding = Object.entries(options).filter(([name]) => !neutralOptions.has(name));
  const inputs = [
    hashOfSources(),
    [from, to].map((target) => [target.name, hashOfTarget(argumentOf(target))]),
    deciding.toSorted(([a], [b]) => a.localeCompare(b)),
    servers.map(({ name, address, joins, runs, replaces, file }) => [name, address, joins, runs, replaces, file.facts]),
    Array.from(new Set(servers.map(({ sources }) => sources)), (sources) => [...sources]),
    [auxiliaryFiles, access?.account, proxies.map(({ facts }) => facts)],
    Array.from(stores, ([{ name }, folder]) => [name, fingerprintOf(folder)]),
    // An accepted issue marks the steps that prevent it. The script shows whether that has left any of them out.
    JSON.stringify([plan.start, plan.stages], (key, value: unknown) =>
      key === 'onlyWithOtherGroups' ? undefined : value,
    ),
    rehearsal
      .script()
      .map(({ action, members, before, after }) => [action, members.map(({ name }) => name), before, after]),
  ];
  return hash('sha256', JSON.stringify(inputs));
}

/** Saves a result, unless its steps did not all run. No entry can make up for that. */
export function saveRehearsal(folder: string, inputs: string, whole: RehearsalResult): void {
  const {
    script: _,
    masters,
    run: { steps, ...run },
    ...result
  } = whole;
  if (run.outcome !== 'completed') return;
  const saved: SavedRehearsal = {
    inputs,
    ended: new Date().toISOString(),
    masters: Array.from(masters, ([group, { name }]) => [group, name] as const),
    leader: masters.leader?.name,
    result,
    run,
    steps: steps.map(({ step: _step, ...rest }) => rest),
  };
  writeFileSync(path.join(folder, savedFile), JSON.stringify(saved));
}

/**
 * Takes over the result and the logs of the rehearsal that was moved from `folder` to `earlier`. Changes nothing, and
 * returns null, unless that rehearsal had these inputs.
 */
export function restoreRehearsal(
  earlier: string,
  folder: string,
  inputs: string,
  rehearsal: Pick<Rehearsal, 'files' | 'scriptFor'>,
): RestoredRehearsal | null {
  const file = path.join(earlier, savedFile);
  const saved = existsSync(file) ? (readJsonOrNull(file) as SavedRehearsal | null) : null;
  if (saved?.inputs !== inputs) return null;
  const named = (name?: string) => rehearsal.files.members.find((member) => member.name === name);
  const ofGroups = new Map(saved.masters.map(([group, name]) => [group, named(name)!]));
  const masters = Object.assign(ofGroups, { leader: named(saved.leader) });
  const script = rehearsal.scriptFor(masters);
  const steps = saved.steps.map((step, i) => Object.assign(step, { step: script[i]! }));
  moveEvidence(earlier, folder);
  return { result: { ...saved.result, script, masters, run: { ...saved.run, steps } }, ended: saved.ended };
}

function moveEvidence(earlier: string, folder: string): void {
  const isEvidence = (name: string) =>
    !name.startsWith('.') && !isWrittenForUser(name) && !isWrittenForUser(`${name}/*`);
  for (const name of readdirSync(earlier).filter(isEvidence)) {
    // Preparing the servers has written their files again, with other ports than the logs show.
    removeOwned(path.join(folder, name), { results: folder });
    renameSync(path.join(earlier, name), path.join(folder, name));
  }
  removeOwned(earlier, { results: earlier });
}

/** Identifies the contents of a store without reading it, because it can be very large. */
function fingerprintOf(folder: string): unknown[] {
  const names = existsSync(folder) ? filesBelow(folder).sort() : [];
  return names.map((name) => {
    const { size, mtimeMs } = lstatSync(path.join(folder, name));
    return [path.join(folder, name), size, mtimeMs];
  });
}
