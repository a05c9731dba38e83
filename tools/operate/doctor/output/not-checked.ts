import { dirname, sep } from 'node:path';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import type { IgnoredInput } from '../../../model/deployment/read/input-files.ts';
import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { suggestedSaveFolder } from '../releases/compared-releases.ts';
import type { UncheckedInput } from '../../../model/deployment/platforms/workload.ts';

export function notCheckedText(item: UncheckedInput): string {
  return lineOf([item]);
}

const reasonsShown = 10;
const placesShown = 3;

/** Reports unchecked items for the terminal: one line per reason, and a count of those omitted. */
export function notCheckedLines(leftOut: readonly UncheckedInput[]): string[] {
  const groups = [...Map.groupBy(leftOut, ({ why }) => why).values()];
  const lines = groups.slice(0, reasonsShown).map(lineOf);
  const hidden = groups.slice(reasonsShown).flat().length;
  const isAbridged = hidden > 0 || groups.some(({ length }) => length > placesShown);
  return isAbridged ? [...lines, `${hidden > 0 ? `Not checked: ${hidden} more. ` : ''}--json lists them all.`] : lines;
}

function lineOf(items: readonly UncheckedInput[]): string {
  const places = items.map(({ path, line }) => (line > 1 ? `${path}:${line}` : path));
  return toPrintableLine(`Not checked: ${abridgedList(places, placesShown)} (${items[0]!.why})`);
}

export function abridgedList(names: readonly string[], shown: number): string {
  return `${names.slice(0, shown).join(', ')}${names.length > shown ? ` and ${names.length - shown} more` : ''}`;
}

/** Names the files of a cluster: their folder if they share one, otherwise the first few. */
export function clusterFilesText(files: readonly string[]): string {
  const [folder, ...others] = new Set(files.map((file) => dirname(file)));
  return toPrintableLine(
    others.length === 0 && files.length > 1 && folder !== '.' ? `${folder}${sep}` : abridgedList(files, 3),
  );
}

/**
 * Returns a line that lists the ignored files, which are irrelevant to the servers. Files of a type that might deploy
 * something are listed first.
 */
export function ignoredLines(ignored: readonly IgnoredInput[]): string[] {
  if (ignored.length === 0) return [];
  const rank = ({ path }: IgnoredInput) => Number(!/\.(ya?ml|sh|cmd|bat|service)$/i.test(path));
  const paths = ignored.toSorted((a, b) => rank(a) - rank(b)).map(({ path }) => path);
  return [
    toPrintableLine(`Ignored: ${abridgedList(paths, placesShown)} (not part of a deployment; --json has the reasons).`),
  ];
}

export function liveDoctorCommand(): string {
  return switchlabCommand('doctor', `--live HOST:9876 --save ${suggestedSaveFolder}`);
}

export function liveSuggestionText(): string {
  return `The doctor cannot follow these files to the end. To check the settings that the running servers really have: ${liveDoctorCommand()}`;
}

/**
 * Returns a suggestion to use `--live` if a start command is unresolved, or if a script determines a setting; otherwise
 * null.
 */
export function liveSuggestionIfNeeded({
  clusters,
  leftOut,
}: Pick<DeploymentReading, 'clusters' | 'leftOut'>): string | null {
  const isOpen = clusters.some(({ files }) =>
    files.some(({ facts }) => facts.isPartial || facts.pairs.some(({ isUnresolved }) => isUnresolved)),
  );
  return isOpen || leftOut.some(({ isUnresolved }) => isUnresolved) ? liveSuggestionText() : null;
}

export function incompleteCheckText(count: number): string {
  return `The check is incomplete: ${uncheckedCountText(count)}.`;
}

export function uncheckedCountText(count: number): string {
  return `${count} ${count === 1 ? 'item was' : 'items were'} not checked`;
}
