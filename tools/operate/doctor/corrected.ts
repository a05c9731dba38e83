import { ConfFile } from '../../model/deployment/conf-file.ts';
import type { Deployment } from '../../model/deployment/deployment.ts';
import type { SuggestedSetting } from './rule.ts';
import type { FileLocation, LocatedSetting } from '../../model/deployment/platforms/workload.ts';
import { intendedLines } from './text/intended.ts';

/** A mistake in a configuration: either lines that do not have their intended effect, or a missing setting. */
export interface ConfMistake {
  readonly lacks: SuggestedSetting | null;
  readonly places: readonly FileLocation[];
}

/** The deployment with these mistakes corrected; null if nothing changes, or the intended values are unknown. */
export function withMistakesCorrected(cluster: Deployment, mistakes: readonly ConfMistake[]): Deployment | null {
  const wrong = new Set(
    mistakes.flatMap(({ lacks, places }) => (lacks === null ? places.map(({ path, line }) => `${path}:${line}`) : [])),
  );
  const missing = mistakes.flatMap(({ lacks, places: [place] }) => (lacks === null ? [] : [{ lacks, ...place! }]));
  const files = cluster.files.map((file) => {
    const lines = file.facts.pairs;
    const meant = lines.flatMap((line) =>
      wrong.has(`${line.path ?? file.path}:${line.line}`) ? [line, ...others(line, intendedLines(file, line))] : [line],
    );
    const added = missing
      .filter(({ path }) => path === file.path || lines.some((line) => line.path === path))
      .map(({ lacks: [key, value], path, line }) => ({ key, value, path, line }));
    // Keep the original lines too, so that findings about their text remain.
    const pairs = [...meant, ...added];
    return pairs.length === lines.length ? file : new ConfFile({ ...file.facts, pairs });
  });
  if (files.every((file, i) => file === cluster.files[i])) return null;
  return cluster.with(files);
}

function others({ key, value }: LocatedSetting, lines: readonly LocatedSetting[]): readonly LocatedSetting[] {
  return lines.filter((line) => line.key !== key || line.value !== value);
}
