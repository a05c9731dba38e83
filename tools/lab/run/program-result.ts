// <evidence folder>/program.json holds a `ProgramResult`. It is written after the outage is measured, and again with
// the message counts.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ProgramResult } from '../judge/program/result.ts';
import { migrateProgramResult } from './migration/program-result.ts';

const resultFile = 'program.json';

export function writeProgramResult(evidenceFolder: string, result: ProgramResult): void {
  writeFileSync(path.join(evidenceFolder, resultFile), `${JSON.stringify(result, null, 1)}\n`);
}

export function readProgramResult(evidenceFolder: string): ProgramResult | null {
  const file = path.join(evidenceFolder, resultFile);
  if (!existsSync(file)) return null;
  return migrateProgramResult(JSON.parse(readFileSync(file, 'utf8')) as ProgramResult);
}
