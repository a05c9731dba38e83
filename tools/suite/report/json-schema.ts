import path from 'node:path';
import { z } from 'zod';
import { projectRoot } from '../../base/paths/project-root.ts';
import { runReportSchema } from './schema.ts';

/** The published JSON Schema, for programs that read `report.json`. */
export const schemaFile = path.join(projectRoot, 'docs/report.schema.json');

export function reportJsonSchema(): object {
  // The round trip through JSON drops undefined properties.
  return JSON.parse(JSON.stringify(z.toJSONSchema(runReportSchema))) as object;
}
