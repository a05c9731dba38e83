// Regenerates `docs/schemas`. Run this after changing a step's text or parameters, or the schema of an input file.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { editorStepsPath, editorStepsText } from './editor-steps.ts';
import { yamlInputKinds, schemaPath, schemaText } from './input-schemas.ts';

for (const kind of yamlInputKinds) writeFileSync(path.join(projectRoot, schemaPath(kind)), schemaText(kind));
writeFileSync(path.join(projectRoot, editorStepsPath), await editorStepsText());
