import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { Ajv } from 'ajv';
import { parse } from 'yaml';
import { projectRoot } from '../../base/paths/project-root.ts';
import { type YamlInputKind, yamlInputKinds, schemaPath, schemaText } from './input-schemas.ts';

const read = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');
const validatorOf = (kind: YamlInputKind) =>
  new Ajv({ allowUnionTypes: true }).compile(JSON.parse(read(schemaPath(kind))) as object);

const samples: Readonly<Record<YamlInputKind, { readonly folder: string; readonly mistake: object }>> = {
  plan: { folder: 'matrix/plans', mistake: { steps: [{ strat: 'master' }] } },
  topology: { folder: 'configs/topologies', mistake: { namesrvs: [{ release: '4.9.7' }] } },
  target: { folder: 'configs/targets', mistake: { commands: { borker: ['x'] } } },
  profile: { folder: 'configs/profiles', mistake: { slack: { notice: 30 } } },
};

for (const kind of yamlInputKinds) {
  test(`the JSON Schema of a ${kind} is current`, () => {
    assert.ok(read(schemaPath(kind)) === schemaText(kind), 'Run node tools/dev/schemas/write.ts');
  });

  test(`every shipped ${kind} names its schema, and Ajv accepts it only without a mistake`, () => {
    const { folder, mistake } = samples[kind];
    const isValid = validatorOf(kind);
    const files = globSync(`${folder}/**/*.yaml`, { cwd: projectRoot });
    assert.ok(files.length > 0);
    for (const file of files) {
      const sample = parse(read(file), { merge: true }) as object;
      assert.ok(isValid(sample), `${file}: ${JSON.stringify(isValid.errors)}`);
      assert.ok(!isValid({ ...sample, ...mistake }) && !isValid({ ...sample, tpyo: 1 }), file);
      const header = `# yaml-language-server: $schema=${path.relative(path.dirname(file), schemaPath(kind))}\n`;
      assert.ok(read(file).startsWith(header), `${file} must begin with ${header}`);
    }
  });
}

test('the schemas allow the omissions that the readers allow', () => {
  assert.ok(validatorOf('target')({ name: 'own', release: 'new', commands: { broker: ['run'] }, config: null }));
  assert.ok(validatorOf('topology')({ controllers: [{ config: null }] }));
});
