import { existsSync, globSync } from 'node:fs';
import path from 'node:path';
import { findClosestWord } from '../../../reference-impl/config/nearest.ts';
import { resolveUserPath } from '../../base/paths/user-folder.ts';
import { SetupError } from '../../base/errors.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { listedReleases } from '../../model/known-issues/apache-releases.ts';

const shownMax = 3;
const names = ['reference', 'reference:new', 'reference:old', 'apache:latest', 'dist:<folder>'];

export function unknownTargetError(given: string, why: string, releases = listedReleases()): SetupError {
  const near = isFile(given) ? nearestFiles(given) : nearestTargets(given, releases);
  const hint = near.length === 0 ? '' : ` Nearest: ${near.join(', ')}.`;
  return new SetupError(
    `Unknown target "${given}": ${why}.${hint} \`${switchlabCommand('list', 'targets')}\` lists all.`,
  );
}

const isFile = (given: string) => /\.ya?ml$/.test(given) || given.startsWith('dist:');

/** Suggests releases if the input contains a number, and other target names otherwise. */
function nearestTargets(given: string, releases: readonly string[]): string[] {
  const number = /\d+(\.\d+)*/.exec(given)?.[0];
  if (number !== undefined) return nearestReleases(number, releases).map((version) => `apache:${version}`);
  const within = names.filter((name) => given !== '' && name.split(':').includes(given.toLowerCase()));
  const near = findClosestWord(given, names);
  return within.length > 0 ? within : near === undefined ? [] : [near];
}

/** The newest releases that share the longest version prefix with `number`. */
function nearestReleases(number: string, releases: readonly string[]): string[] {
  if (releases.includes(number)) return [number];
  const parts = number.split('.');
  for (let length = parts.length; length > 0; length--) {
    const start = `${parts.slice(0, length).join('.')}.`;
    const same = releases.filter((version) => `${version}.`.startsWith(start));
    if (same.length > 0) return same.slice(0, shownMax);
  }
  return releases.slice(0, shownMax);
}

/** Suggests a similarly named file or folder from the same parent folder, written as the user would type it. */
function nearestFiles(given: string): string[] {
  const family = given.startsWith('dist:') ? 'dist:' : '';
  const typed = given.slice(family.length);
  const folder = path.dirname(typed);
  if (!existsSync(resolveUserPath(folder))) return [];
  const there = globSync(family === '' ? '*.{yaml,yml}' : '*/', { cwd: resolveUserPath(folder) });
  const near = findClosestWord(path.basename(typed), there);
  return near === undefined ? [] : [`${family}${path.join(folder, near)}`];
}
