import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { bundleFolderEnvVariable } from '../../../lab/targets/reference-programs.ts';
import { runInChild } from '../../conformance/child-run.ts';
import { plantedRunPrefix } from '../../report/origin.ts';
import { verdictReasonText } from '../../report/verdict.ts';
import type { PlantedOptions } from '../run-planted.ts';
import { drawMutants, type Mutant } from './draw.ts';
import { type Attempt, Hunt, type HuntEvent } from './hunt.ts';
import { buildWithMutants } from './plant.ts';

const screenScenario = 'master-replaced/killed';
const excerptLength = 100;

export interface MutantScore {
  readonly survivors: number;
  readonly untraced: number;
}

/** Draws mutants with the run's seed, and prints which of them the selected scenarios catch. */
export async function runMutants(
  count: number,
  options: PlantedOptions,
  print: (line: string) => void,
): Promise<MutantScore> {
  const { seed, features, tags, parallel, skipsEndings, stop } = options;
  const mutants = await drawMutants(seed, count);
  const programs = await buildWithMutants(mutants);
  const shared = [
    '--seed',
    String(seed),
    ...(parallel === null ? [] : ['--parallel', String(parallel)]),
    ...(skipsEndings ? ['--no-endings'] : []),
  ];

  async function attempt(places: readonly string[], active: readonly number[]): Promise<Attempt> {
    await using folder = await temporaryFolder();
    const reachedFile = path.join(folder.path, 'reached');
    writeFileSync(reachedFile, '');
    const env = {
      [bundleFolderEnvVariable]: programs,
      SWITCHLAB_MUTANTS: active.join(),
      SWITCHLAB_MUTANTS_REACHED: reachedFile,
      SWITCHLAB_OUTPUT: folder.path,
    };
    const { report } = await runInChild(`${plantedRunPrefix}mutants`, [...places, ...shared], stop, env);
    const quickestFirst = report.scenarios.toSorted((a, b) => a.durationMs - b.durationMs);
    const ended = (wanted: string) => quickestFirst.filter(({ verdict }) => verdict === wanted);
    return {
      failed: new Map(ended('fail').map((scenario) => [placeOf(scenario), verdictReasonText(scenario)])),
      undecided: ended('inconclusive').map(placeOf),
      reached: new Set(readFileSync(reachedFile, 'utf8').match(/\d+/g)?.map(Number)),
    };
  }

  let untraced = 0;
  const onEvent = (event: HuntEvent) => {
    if (event.kind === 'untraced') untraced++;
    print(eventText(event, mutants));
  };
  const [screen] = await selectedPlaces([screenScenario], stop);
  const places = await selectedPlaces([...features, ...(tags === null ? [] : ['--tags', tags])], stop);
  const survivors = await new Hunt({
    mutants: mutants.map(({ id }) => id),
    screen: screen!,
    places,
    attempt,
    onEvent,
  }).run();
  for (const { mutant, isReached } of survivors)
    print(`SURVIVED, ${isReached ? 'reached' : 'never reached'}  ${mutantText(mutants[mutant - 1]!)}`);
  print(
    `\n${mutants.length - survivors.length} of ${mutants.length} mutants were caught, with seed ${seed}. A survivor may change nothing that a client or operator can see.`,
  );
  return { survivors: survivors.length, untraced };
}

const placeOf = ({ uri, line }: { readonly uri: string; readonly line: number }) => `${uri}:${line}`;

async function selectedPlaces(selection: readonly string[], stop: AbortSignal): Promise<string[]> {
  const { report } = await runInChild('selection', [...selection, '--dry-run'], stop);
  // A dry run prints the selection in place of a report.
  return (report.scenarios as unknown as { readonly place: string }[]).map(({ place }) => place);
}

function eventText(event: HuntEvent, mutants: readonly Mutant[]): string {
  if (event.kind === 'progress') return `${event.done} of ${event.total} scenarios have run with the survivors.`;
  if (event.kind === 'untraced') return `not traced  ${event.place} did not pass, but no single mutant makes it fail`;
  return `caught  ${mutantText(mutants[event.mutant - 1]!)}\n  by ${event.place}: ${event.reason}`;
}

function mutantText({ file, line, original, replacement }: Mutant): string {
  const excerpt = (code: string) => code.replaceAll(/\s+/g, ' ').slice(0, excerptLength);
  return `${file}:${line}  ${excerpt(original)}  →  ${excerpt(replacement)}`;
}
