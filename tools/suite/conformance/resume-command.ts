import path from 'node:path';
import { replayRunCommand } from '../report/replay.ts';
import type { NamedScenario } from '../report/scenarios/scenario-names.ts';
import type { RunReport } from '../report/types.ts';
import { pathsOf } from '../report/scenarios/scenario-ids.ts';
import { outputArguments } from '../../base/paths/user-folder.ts';
import { shellQuoted } from '../../base/text/own-command.ts';

export function resumeCommand(report: RunReport, left: readonly NamedScenario[]): string {
  const { selection, scenarios, shard } = report;
  const isBegun = (place: string) => shard !== null || scenarios.some(({ uri }) => isWithin(uri, place));
  const isAskedFor = (folder: string) => selection.features.some((feature) => isWithin(folder, feature));
  const folders = Map.groupBy(left, ({ uri }) => path.posix.dirname(uri));
  const features = [...folders].flatMap(([folder, within]) => {
    if (isAskedFor(folder) && !isBegun(folder)) return [folder];
    return [...Map.groupBy(within, ({ uri }) => uri)].flatMap(([uri, own]) => (isBegun(uri) ? pathsOf(own) : [uri]));
  });
  const command = replayRunCommand({ ...report, shard: null, selection: { features, tags: selection.tags } });
  return [command, ...outputArguments().map(shellQuoted)].join(' ');
}

function isWithin(place: string, folder: string): boolean {
  return place === folder || place.startsWith(`${folder}/`);
}
