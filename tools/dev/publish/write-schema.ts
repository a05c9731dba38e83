import { writeFileSync } from 'node:fs';
import { execaSync } from 'execa';
import { jsonSchema, schemaFile } from '../../suite/report/json-schema.ts';

// Regenerates `docs/report.schema.json`. Run this after changing `schema.ts`.
writeFileSync(schemaFile, JSON.stringify(jsonSchema()));
execaSync('biome', ['format', '--write', schemaFile], { preferLocal: true });
