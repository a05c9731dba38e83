import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { editorStepsPath, editorStepsText } from './editor-steps.ts';

const read = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');

test("the editor's settings name a current list of the steps", async () => {
  assert.partialDeepStrictEqual(JSON.parse(read('.vscode/settings.json')), { 'cucumber.glue': [editorStepsPath] });
  assert.ok(read(editorStepsPath) === (await editorStepsText()), 'Run node tools/dev/schemas/write.ts');
});
