import path from 'node:path';
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { onlyInFullRun } from '../../../../reference-impl/base/full-run.fixture.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { inLanguage, translationsOf } from '../../../base/text/language.ts';
import { roles } from '../../../lab/settings/role.ts';
import {
  type PlanStep,
  optionPlanNames,
  planNames,
  readOptionPlan,
  readPlan,
  parsePlan,
} from '../../../lab/upgrade/plan-file.ts';
import { instructionTemplateOfStep, verbs } from '../../../lab/upgrade/verbs/verbs.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import { rules } from '../../doctor/rules/index.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';
import { runbookFor } from './cases.fixture.ts';
import { dryRunOf } from './dry-run.fixture.ts';
import { codeBlocksIn, nightSite } from './night-site.fixture.ts';

const chinese = translationsOf('zh-CN');
const sources = globSync('tools/**/*.ts', { cwd: projectRoot })
  .filter((file) => !/\.(test|fixture)\.ts$/.test(file))
  .map((file) => readFileSync(path.join(projectRoot, file), 'utf8'));

/** The key of the template literal whose text begins at `start`. */
function keyAt(source: string, start: number): string {
  let key = '';
  let values = 0;
  let depth = 0;
  for (let i = start; depth > 0 || source[i] !== '`'; i++)
    if (depth > 0) depth += Number(source[i] === '{') - Number(source[i] === '}');
    else if (source.startsWith('${', i)) {
      key = `${key}{${values++}}`;
      depth = 1;
      i = i + 1;
    } else key += source[i];
  return key;
}

const marked = sources
  .filter((source) => source.includes('/language.ts'))
  .flatMap((source) => Array.from(source.matchAll(/(?<=[\s({[])t`/g), ({ index }) => keyAt(source, index + 2)));
const proseOf = (step: PlanStep) =>
  [
    roles.map((role) => instructionTemplateOfStep(step, role)),
    step.rollback?.hand,
    step.noReturn,
    step.harm?.what,
  ].flat(2);
const examples = Object.values(verbs).map(
  ({ example }) => parsePlan('x', `steps:\n  - ${example}`).stages[0]!.steps[0]!,
);
/** A verb translates a text itself if its argument is part of it. */
const isUntranslated = (text: unknown): text is string => typeof text === 'string' && !/\p{Script=Han}/u.test(text);
const ofPlans = inLanguage('zh-CN', () => [
  ...[...planNames().map(readPlan), ...optionPlanNames.map((name) => readOptionPlan(name))].flatMap(
    ({ title, about, stages }) => [title, about, stages.map((stage) => [stage.title, stage.steps.map(proseOf)])],
  ),
  ...examples.map(proseOf),
])
  .flat(4)
  .filter(isUntranslated);
/** A runbook can name any issue, and give its advice. */
const ofIssues = knownIssues()
  .flatMap(({ title, usage, trigger, avoid }) =>
    [title, trigger, usage?.condition, usage?.effect, avoid?.text].concat(Object.values(avoid?.procedures ?? {})),
  )
  .filter((text) => text !== undefined);

test('every marked text, plan, known issue and rule title has a translation, and every translation is in use', () => {
  const wanted = new Set([...marked, ...ofPlans, ...ofIssues, ...rules.map(({ title }) => title)]);
  assert.deepEqual(
    [...wanted].filter((key) => !chinese.has(key)),
    [],
  );
  const isData = (key: string) => sources.some((source) => source.includes(`'${key}'`));
  assert.deepEqual(
    [...chinese.keys()].filter((key) => !wanted.has(key) && !isData(key)),
    [],
  );
});

test('a translation has the values, options, settings and releases of its original', () => {
  const fixed = (text: string) =>
    new Set(text.match(/\{[\w.]+\}|--(?!dry-run)[a-z]+|\b[a-z]+[A-Z]\w+(=\w+)?|\d\.\d\.\d/g));
  for (const [english, translation] of chinese) assert.deepEqual(fixed(translation), fixed(english), english);
});

test('the Chinese runbook has the commands of the English one on every platform', onlyInFullRun, async () => {
  for (const site of ['two-hosts-with-accounts', 'units-execstop', 'compose-two-files', 'statefulsets', 'operator']) {
    const pageOf = async () => renderMarkdown((await runbookFor({ paths: [site], to: '5.3.1' })).runbook);
    assert.deepEqual(codeBlocksIn(await inLanguage('zh-CN', pageOf)), codeBlocksIn(await pageOf()), site);
  }
});

test(
  '--language leaves no English sentence in a runbook, other than the details that it quotes from the doctor',
  onlyInFullRun,
  async () => {
    for (const more of [{}, { to: '5.5.1' }, { from: '4.9.7', to: '5.3.3', configure: ['minInSyncReplicas=5'] }]) {
      const { written } = await dryRunOf(nightSite(), { language: 'zh-CN', ...more });
      const prose = ['runbook', 'window', 'rollback', 'findings']
        .map((name) => written.get(`${name}.md`))
        .join('\n')
        .replaceAll(/^```\w[^]*?^```|"[^"\n]*"|（英文）：.*/gm, '');
      assert.deepEqual(prose.match(/.{0,20}\b[a-z]+ [a-z]+ [a-z]+\b.{0,40}/gi), null);
      assert.match(String(written.get('runbook.html')), /lang="zh-CN"[^]*<a href="#verdict">结论/);
    }
  },
);

test('Chinese advice on a release names its settings as settings, and has no English reference', async () => {
  const files = { ...nightSite(), 'rmq-proxy.json': '{"rocketMQClusterName": "DefaultCluster"}' };
  const { written } = await dryRunOf(files, {
    language: 'zh-CN',
    from: '4.9.7',
    to: '5.3.3',
    configure: ['flushDiskType=ASYNC_FLUSH'],
  });
  const advice = /^- \*\*版本.*/m.exec(String(written.get('runbook.md')))![0];
  assert.match(advice, /与 4\.9\.7 相比，Controller 模式下的 5\.3\.3 引入 [^。]*。\S.*请设置 /);
  assert.doesNotMatch(advice, /See /);
});
