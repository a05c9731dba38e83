import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { SetupError } from '../../base/errors.ts';
import type { RunReport } from '../report/types.ts';
import { writeReports } from '../report/outputs/write.ts';
import { renderMatrixHtml } from './html.ts';
import { type Matrix, matrixSchema } from './result.ts';
import { matrixResult } from './text.ts';
import { resultText } from '../../base/text/result.ts';

const file = 'matrix.json';

export function writeMatrix(matrix: Matrix, folder: string): void {
  writeFileSync(path.join(folder, file), `${JSON.stringify(matrix, null, 1)}\n`);
  writeFileSync(path.join(folder, 'matrix.html'), renderMatrixHtml(matrix));
}

export function reportMatrixToGitHub(matrix: Matrix, env: Readonly<Record<string, string | undefined>>): void {
  if (!env.GITHUB_STEP_SUMMARY) return;
  const text = stripVTControlCharacters(resultText(matrixResult(matrix)));
  appendFileSync(env.GITHUB_STEP_SUMMARY, `### Compatibility matrix\n\n\`\`\`text\n${text}\n\`\`\`\n`);
}

export function writeLineUpReport(report: RunReport, reference: RunReport | undefined, folder: string): void {
  if (report.scenarios.length === 0) return;
  mkdirSync(folder, { recursive: true });
  writeReports(report, report === reference || !reference?.scenarios.length ? [] : [reference], folder);
}

/**
 * Returns null if the folder has no matrix. Throws `SetupError` if the matrix has another schema version or is
 * truncated.
 */
export function readMatrix(folder: string): Matrix | null {
  const found = path.join(folder, file);
  if (!existsSync(found)) return null;
  const matrix = parse(readFileSync(found, 'utf8'));
  if (matrix?.schema === matrixSchema) return matrix;
  throw new SetupError(
    `${found} is not a matrix from this version of Switchlab (schema ${matrix?.schema ?? 'unknown'}). Run the matrix again to get a new one.`,
  );
}

function parse(text: string): Matrix | null {
  try {
    return JSON.parse(text) as Matrix | null;
  } catch {
    return null;
  }
}
