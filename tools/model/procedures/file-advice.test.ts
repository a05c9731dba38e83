// Advice to change a store's or controller's files must refer to a tested procedure. This test searches prose for such
// advice. Upgrade plans are exempt, because rehearsals run their steps.
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { parse } from 'yaml';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownIssues } from '../known-issues/known-issue.ts';
import { procedureIds } from './procedure.ts';

const clauseStart = String.raw`(?:^|[.:;,|] |\b(?:and|or|then|otherwise) )`;
const verb = '(?:delete|remove|move|rename|empty|clear|wipe|restore|copy|replace|overwrite|edit|pad|truncate|rebuild)';
const data = String.raw`(?:stores?\b(?! (?:settings|paths))|the data\b|(?<!(?:from|to) the )(?<=(?:that|the|this|missing|whole) )(?:file|folder)\b|consumequeue|commit ?log|\w*checkpoint|epoch files?|brokerIdentity|controllerStorePath|\.bak|(?:topics|subscriptionGroup|\w+Offset)\.json|abort\b|the (?:queues|slave)\b)`;
const patterns = [
  new RegExp(String.raw`${clauseStart}${verb} (?:[^\s.,;:]+ ){0,3}(?:\S*/|\W)?${data}`, 'i'),
  new RegExp(
    String.raw`${clauseStart}(?:start|restart|give|rebuild) [^.]{0,40}\b(?:empty (?:store|controllerStorePath)|it empty)`,
    'i',
  ),
  /\b(?:queues rebuilt|(?:copy|restore) it (?:over|from)|file named abort|delete it and start|dataVersion\.counter in)/i,
];

/** Known false positives. */
const harmless = new Set([
  'tools/operate/convert/room.ts: or replace the old store',
  'tools/operate/doctor/rules/D95-tables/rule.ts: or empty table without a .bak',
]);

function fileAdviceIn(text: string): string[] {
  return patterns.flatMap((pattern) => pattern.exec(text)?.[0] ?? []);
}

const filesOf = (...globs: string[]) => globSync(globs, { cwd: projectRoot });
const textOf = (file: string) => readFileSync(path.join(projectRoot, file), 'utf8');

type Prose = readonly [place: string, text: string];

type Advice = { id: string; remedy?: string; confirm?: string; check?: string };

function signatureProse(): Prose[] {
  return filesOf('matrix/signatures/*.yaml').flatMap((file) => {
    const all = parse(textOf(file)) as (Advice & { candidates?: Advice[] })[];
    return all
      .flatMap((signature) => [signature, signature.candidates ?? []].flat())
      .map(({ id, remedy = '', confirm = '', check = '' }): Prose => [id, `${remedy} ${confirm}${check}`]);
  });
}

function codeProse(): Prose[] {
  const files = filesOf(
    'tools/operate/{doctor,explain,watch,convert}/**/*.ts',
    'tools/operate/upgrade/follow/**/*.ts',
    'tools/model/cluster/*.ts',
    'reference-impl/{ha/*,store/*,base/errors}.ts',
  ).filter((file) => !/\.(?:test|fixture)\.ts$/.test(file));
  return files.flatMap((file) => {
    const code = textOf(file).replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, '');
    return [...code.matchAll(/(['"`])((?:\\.|(?!\1).)*)\1/g)].map((match): Prose => [file, match[2]!]);
  });
}

/**
 * Paragraphs of the manual, except pages about upgrade plans and pages generated from sources that are searched
 * already.
 */
function pageProse(): Prose[] {
  const pages = filesOf(
    'docs/{concepts,diagnose,doctor,results,upgrade}.md',
    'docs/reference/{diagnosis,doctor,follow}.md',
    'README.md',
  );
  return pages.flatMap((file) =>
    textOf(file)
      .split(/\n\n|\n(?=[|-])/)
      .map((text): Prose => [file, text.replaceAll('\n', ' ')]),
  );
}

test("no remedy describes changes to a store's or controller's files outside a tested procedure", () => {
  const issues = knownIssues().map(({ id, avoid }): Prose => [id, avoid?.text ?? '']);
  const found = [...signatureProse(), ...issues, ...codeProse(), ...pageProse()].flatMap(([place, text]) =>
    fileAdviceIn(text).map((advice) => `${place}: ${advice}`),
  );
  assert.deepEqual(
    found.filter((finding) => !harmless.has(finding)),
    [],
    'Refer to a procedure of matrix/procedures.yaml instead.',
  );
});

test('the search recognizes typical advice about files', () => {
  for (const text of [
    'Stop the broker and back up its store. Then move consumequeue away.',
    'Otherwise compare the replicas, and have the queues rebuilt.',
    'If the others are healthy, start that follower with an empty store.',
    'While a majority is healthy, restart this controller with an empty controllerStorePath.',
    'If it never gets in sync: stop it, empty its store and start it again.',
    'Copy epochFileCheckpoint.bak over epochFileCheckpoint.',
    'Remove brokerIdentity from the copy.',
    'Restore the topics.json that belongs to this store.',
    'Stop the controller and move the data to a permanent disk.',
    'Delete `store/checkpoint`.',
  ])
    assert.notDeepEqual(fileAdviceIn(text), [], text);
});

test("the server's messages name only procedures that exist", () => {
  const named = codeProse().flatMap(([, text]) => /see (\S+) in docs\/reference\/procedures\.md/.exec(text)?.[1] ?? []);
  assert.ok(named.length > 0);
  for (const id of named) assert.ok((procedureIds as readonly string[]).includes(id), id);
});
