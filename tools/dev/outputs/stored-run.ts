// Keeps the results of a run or a matrix, so that its output can be printed again without servers.
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { displayPath } from '../../base/paths/user-folder.ts';
import { resultText } from '../../base/text/result.ts';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { conformanceResult } from '../../suite/conformance/output/result.ts';
import { matrixResult } from '../../suite/matrix/text.ts';
import { readMatrix } from '../../suite/matrix/write.ts';
import { readReport } from '../../suite/report/outputs/write.ts';
import { isSmallEnoughToNarrate } from '../../suite/report/text/narrative.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export interface StoredRun {
  /** The run's folder, as the command printed it. */
  readonly folder: string;
  /** The text of each file, by its path in that folder. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * Reads the result files of the run whose report a command's output names. Returns null if the output names no report.
 */
export function readRunNamedInOutput(output: string): StoredRun | null {
  const [, folder, kind] = /(\S+)\/(report|matrix)\.html$/.exec(output) ?? [];
  if (folder === undefined) return null;
  const cwd = path.resolve(projectRoot, folder);
  const evidence =
    kind === 'report' && isSmallEnoughToNarrate(readReport(cwd).report) ? ['**/{timeline.ndjson,attempts.jsonl}'] : [];
  const files = globSync([`${kind}.json`, ...evidence], { cwd }).map(
    (file) => [file, readFileSync(path.join(cwd, file), 'utf8')] as const,
  );
  return { folder, files: Object.fromEntries(files) };
}

/** Formats a stored run's result as the command would print it with the current code. */
export async function printStoredRun({ folder, files }: StoredRun): Promise<string> {
  await using copy = await temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(copy.path, name)), { recursive: true });
    writeFileSync(path.join(copy.path, name), text);
  }
  const matrix = readMatrix(copy.path);
  const result =
    matrix === null ? conformanceResult(readReport(copy.path).report, copy.path) : matrixResult(matrix, copy.path);
  return resultText(result).replaceAll(displayPath(copy.path), folder);
}
