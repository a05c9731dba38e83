import { dirname, sep } from 'node:path';
import { oneLine } from '../../../base/text/one-line.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import type { Ignored } from '../../../model/deployment/read/input-files.ts';
import type { DeploymentReading } from '../../../model/deployment/read/read-deployment.ts';
import { unsavedFolder } from '../releases/compared-releases.ts';
import type { LeftOut } from '../../../model/deployment/platforms/workload.ts';

export function notCheckedText(item: LeftOut): string {
  return lineOf([item]);
}

const reasonsShown = 10;
const placesShown = 3;

/** Reports unchecked items for the terminal: one line per reason, and a count of those omitted. */
export function notCheckedLines(leftOut: readonly LeftOut[]): string[] {
  const groups = [...Map.groupBy(leftOut, ({ why }) => why).values()];
  const lines = groups.slice(0, reasonsShown).map(lineOf);
  const hidden = groups.slice(reasonsShown).flat().length;
  const isAbridged = hidden > 0 || groups.some(({ length }) => length > placesShown);
  return isAbridged ? [...lines, `${hidden > 0 ? `Not checked: ${hidden} more. ` : ''}--json lists them all.`] : lines;
}

function lineOf(items: readonly LeftOut[]): string {
  const places = items.map(({ path, line }) => (line > 1 ? `${path}:${line}` : path));
  return oneLine(`Not checked: ${abridged(places, placesShown)} (${items[0]!.why})`);
}

export function abridged(names: readonly string[], shown: number): string {
  return `${names.slice(0, shown).join(', ')}${names.length > shown ? ` and ${names.length - shown} more` : ''}`;
}

/** Names the files of a cluster: their folder if they share one, otherwise the first few. */
export function filesText(files: readonly string[]): string {
  const [folder, ...others] = new Set(files.map((file) => dirname(file)));
  return oneLine(others.length === 0 && files.length > 1 && folder !== '.' ? `${folder}${sep}` : abridged(files, 3));
}

/** One line for the files that have no bearing on the servers. Those that might deploy something come first. */
export function ignoredLines(ignored: readonly Ignored[]): string[] {
  if (ignored.length === 0) return [];
  const rank = ({ path }: Ignored) => Number(!/\.(ya?ml|sh|cmd|bat|service)$/i.test(path));
  const paths = ignored.toSorted((a, b) => rank(a) - rank(b)).map(({ path }) => path);
  return [oneLine(`Ignored: ${abridged(paths, placesShown)} (not part of a deployment; --json has the reasons).`)];
}

export function liveCommand(): string {
  return switchlabCommand('doctor', `--live HOST:9876 --save ${unsavedFolder}`);
}

export function liveOfferText(): string {
  return `The doctor cannot follow these files to the end. To check the settings that the running servers really have: ${liveCommand()}`;
}

/** The offer of `--live`, if a start command is unresolved or a program decides a value; otherwise null. */
export function liveOffer({ clusters, leftOut }: Pick<DeploymentReading, 'clusters' | 'leftOut'>): string | null {
  const isOpen = clusters.some(({ files }) =>
    files.some(({ facts }) => facts.isPartial || facts.pairs.some(({ isUnresolved }) => isUnresolved)),
  );
  return isOpen || leftOut.some(({ isUnresolved }) => isUnresolved) ? liveOfferText() : null;
}

export function incompleteText(count: number): string {
  return `The check is incomplete: ${count} ${count === 1 ? 'item was' : 'items were'} not checked.`;
}
