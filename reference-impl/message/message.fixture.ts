import { readFileSync } from 'node:fs';

export interface GoldenClientEntry {
  readonly name: string;
  readonly version: string;
  readonly decoded: unknown;
  readonly hex: string;
}

export function readGoldenClientFile(file: string): GoldenClientEntry[] {
  return JSON.parse(
    readFileSync(new URL(`../../golden/client/${file}`, import.meta.url), 'utf8'),
  ) as GoldenClientEntry[];
}
