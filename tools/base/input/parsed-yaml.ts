import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { LineCounter } from 'yaml';
import { projectFiles } from '../paths/import-all.ts';
import { projectRoot } from '../paths/project-root.ts';
import { precomputed } from './precomputed.ts';
import { parseYamlWithinLimits } from './yaml-documents.ts';

/** The values of YAML texts, by the hash of the text. They are serialized, so that each reader gets its own copy. */
type ParsedYaml = ReadonlyMap<string, Uint8Array>;

let bundled: ParsedYaml | undefined;

const keyOf = (text: string): string => hash('sha256', text);

/** The value of a YAML text, or undefined unless the text was parsed for the running bundle. */
export function parsedValueOf(text: string): unknown {
  bundled ??= precomputed('yaml', (): ParsedYaml => new Map());
  const value = bundled.get(keyOf(text));
  return value && deserialize(value);
}

/** Parses the built-in files, except those with a mistake. Known issues are precomputed as a whole. */
export function parseBuiltInYaml(): ParsedYaml {
  const files = projectFiles('{matrix,configs/profiles,configs/topologies}/**/*.yaml');
  const texts = files
    .filter((file) => !file.startsWith('matrix/known-issues/'))
    .map((file) => readFileSync(path.join(projectRoot, file), 'utf8'));
  return new Map(texts.map((text) => [keyOf(text), serialize(valueOf(text))]));
}

function valueOf(text: string): unknown {
  const parsed = parseYamlWithinLimits(text, new LineCounter(), { uniqueKeys: true });
  return 'why' in parsed || parsed.documents.length > 1 ? undefined : parsed.documents[0]!.toJS();
}
