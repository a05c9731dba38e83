import { writeFileSync } from 'node:fs';
import { execaSync } from 'execa';
import { reportJsonSchema, schemaFile } from '../../suite/report/json-schema.ts';

// Regenerates `docs/report.schema.json`. Run this after changing `schema.ts`.
writeFileSync(schemaFile, JSON.stringify(reportJsonSchema()));
execaSync('biome', ['format', '--write', schemaFile], { preferLocal: true });
