import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { readRuleReferences } from '../../../cli/doctor/references.ts';
import { describeCoverage } from '../output/coverage.ts';
import { diagnose, type Finding } from '../diagnose.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { renderJson } from '../output/render-machine.ts';
import { renderText } from '../output/render-text.ts';

interface Expected {
  readonly arguments?: readonly string[];
  readonly at?: readonly string[];
  readonly cause?: string;
  readonly do?: string;
  readonly also?: readonly string[];
  readonly never?: readonly string[];
  readonly unchecked?: readonly string[];
  readonly checked?: string;
}

const folder = path.join(import.meta.dirname, 'cases');
const expected = parse(readFileSync(path.join(folder, 'expected.yaml'), 'utf8')) as Record<string, Expected>;
const references = readRuleReferences();
const options = { '--version': 'versions', '--store': 'stores', '--from': 'from' } as const;

function findingsIn(paths: string[], args: readonly string[] = []) {
  const request = { stores: [] as string[], versions: [] as string[], from: [] as string[] };
  let last: string[] = [];
  for (const word of args) {
    if (word in options) last = request[options[word as keyof typeof options]];
    else last.push(word);
  }
  const read = readDeployment({ base: folder, paths, ...request });
  return { read, findings: diagnose(...read.clusters) };
}

function wording({ rule, text, about }: Finding): string {
  return `${rule.id} ${text}: ${about.consequence} ${about.remedy}`;
}

for (const [name, wanted] of Object.entries(expected)) {
  test(`${name}: the root cause is reported first, with its location and remedy`, () => {
    const { read, findings } = findingsIn([name], wanted.arguments);
    const [first] = findings;
    if (wanted.at === undefined) assert.deepEqual(findings.map(wording), []);
    else {
      assert.ok(first !== undefined, 'nothing is found');
      const place = `${path.relative(name, first.file)}:${first.line}`;
      assert.ok(wanted.at.includes(place), `${place}: ${wording(first)}`);
      assert.match(first.text, new RegExp(wanted.cause!, 'i'));
      assert.match(first.about.remedy, new RegExp(wanted.do!, 'i'));
      const text = renderText(read, findings, references, { colour: false, columns: 1000 });
      assert.match(text.split('\n')[0]!, new RegExp(`${place.replaceAll('.', String.raw`\.`)}$`));
      const json = JSON.parse(renderJson(read, findings, references)) as { findings: { file: string; text: string }[] };
      assert.ok(text.split('\n')[1]!.endsWith(`: ${json.findings[0]!.text}`));
    }
    const unchecked = read.leftOut.map(({ path: file, why }) => `${path.relative(name, file)}: ${why}`);
    assert.equal(unchecked.length, wanted.unchecked?.length ?? 0, unchecked.join('\n'));
    for (const [i, text] of (wanted.unchecked ?? []).entries()) assert.match(unchecked[i]!, new RegExp(text));
    if (wanted.checked !== undefined)
      assert.match(Object.values(describeCoverage(read.clusters)).flat().join('\n'), new RegExp(wanted.checked));
    const all = findings.map(wording);
    for (const also of wanted.also ?? [])
      assert.ok(
        all.some((text) => new RegExp(also, 'i').test(text)),
        `nothing says ${also}`,
      );
    for (const never of wanted.never ?? [])
      assert.deepEqual(
        all.filter((text) => new RegExp(never, 'i').test(text)),
        [],
      );
  });
}

for (const file of readdirSync(path.join(folder, 'written-by'))) {
  const [, role, version] = /^(\w+)-([\d.]+)\.conf$/.exec(file)!;
  test(`a file that a ${role} of ${version} generated has no findings about keys`, () => {
    const { findings } = findingsIn([`written-by/${file}`], ['--version', version!]);
    const aboutKeys = findings.filter(({ rule }) => /^D(6|7|5\d|7\d)$/.test(rule.id));
    assert.deepEqual(aboutKeys.map(wording), []);
  });
}
