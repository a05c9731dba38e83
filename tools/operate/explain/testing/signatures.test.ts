import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keysOfRole } from '../../../model/deployment/conf-file.ts';
import type { Role } from '../../../model/deployment/role.ts';
import { tracedMarks } from '../../../model/known-issues/traces.ts';
import { rules } from '../../doctor/rules/index.ts';
import { settingChangedMarkId } from '../diagnosis/issue-settings.ts';
import { FragmentMatcher } from '../diagnosis/matcher.ts';
import { entryPatternsOf, issueOf, marks, signatures } from '../diagnosis/signatures.ts';
import { rulesUndecidableFromLogs } from '../state/examine.ts';

const all = signatures();
const byId = new Map(all.map((signature) => [signature.id, signature]));

test('signatures have unique ids, and refer to existing signatures, rules and known issues', () => {
  const cases = new Set(
    rules.flatMap(({ id, cases: ruleCases }) => Object.keys(ruleCases).flatMap((name) => [id, `${id}/${name}`])),
  );
  const broken = all.flatMap((signature) =>
    [
      byId.get(signature.id) === signature ? [] : 'its id',
      signature.follows.filter((id) => !byId.has(id)),
      signature.rules.filter((id) => !cases.has(id)),
      [signature, ...signature.candidates].flatMap((cause) =>
        issueOf(cause) === undefined ? (cause.issue ?? []) : [],
      ),
    ]
      .flat()
      .map((reference) => `${signature.id}: ${reference}`),
  );
  assert.deepEqual([...broken, ...rulesUndecidableFromLogs.filter((id) => !cases.has(id))], []);
});

test('conditions refer to existing marks and settings, and every mark is used', () => {
  const markIds = new Set(marks().map(({ id }) => id));
  const conditions = all.flatMap(({ candidates }) =>
    candidates.flatMap((candidate) => [candidate.ruledOutBy, candidate.shownBy].flat()),
  );
  const named = [
    ...all.flatMap(({ until = [] }) => until),
    ...conditions.flatMap(({ seen, anywhere }) => seen ?? anywhere ?? []),
  ];
  assert.deepEqual(
    new Set([...named, 'started', settingChangedMarkId, ...tracedMarks()]),
    markIds.add('truncated').add('truncation-undone'),
  );
  for (const name of conditions.flatMap(({ settings = {}, same = [] }) => Object.keys(settings).concat(same))) {
    const [role, key] = name.split('.') as [Role, string];
    assert.ok(key in keysOfRole[role], name);
  }
  for (const source of all.flatMap(entryPatternsOf)) assert.doesNotThrow(() => new RegExp(source));
});

test('every signature has a cause and a remedy, and a capture group for each placeholder in them', () => {
  for (const { id, cause, remedy, confirm, issue, rules: doctorRules, fragments, candidates } of all) {
    assert.ok((cause ?? issue) !== undefined, `${id} has no cause`);
    const hasAdvice =
      confirm !== undefined && ((remedy ?? issue) !== undefined || doctorRules[0]?.includes('/') === true);
    assert.ok(candidates.length === 0 ? hasAdvice : candidates.length > 1 && !(remedy ?? confirm), `${id}: advice`);
    const texts = [
      cause,
      remedy,
      confirm,
      ...candidates.flatMap((candidate) => [candidate.cause, candidate.check, candidate.remedy]),
    ];
    const sources = [...fragments, ...(candidates.length === 0 ? [] : marks().flatMap((mark) => mark.fragments))];
    for (const [, name] of texts.join(' ').matchAll(/\{(\w+)\|/g))
      assert.ok(
        sources.some(({ pattern }) => pattern?.includes(`(?<${name}>`)),
        `${id} has no value ${name}`,
      );
    for (const { text, class: classes, releases, origin } of fragments)
      assert.equal(classes !== undefined && releases !== undefined, origin === undefined, `${id}: origin of "${text}"`);
  }
});

test('the cause-and-consequence relation between signatures has no cycles', () => {
  const checked = new Set<string>();
  const visit = (id: string, chain: readonly string[]) => {
    assert.ok(!chain.includes(id), [...chain, id].join(' follows '));
    if (checked.has(id)) return;
    for (const cause of byId.get(id)!.follows) visit(cause, [...chain, id]);
    checked.add(id);
  };
  for (const { id } of all) visit(id, []);
});

test('the prefilter finds exactly the fragments that a line contains, at any position', () => {
  const matcher = new FragmentMatcher(all);
  const texts = [...new Set(all.flatMap(({ fragments }) => fragments.map(({ text }) => text)))];
  for (const [i, text] of texts.entries())
    for (const line of [text, text.slice(0, -1), `${'错x'.repeat(6).slice(i % 12)}${text}${texts[i - 1] ?? ''}`])
      assert.deepEqual(
        [...new Set(matcher.find(line).map(({ hit }) => hit.text))].sort(),
        texts.filter((text) => line.includes(text)).sort(),
      );
});
