import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SetupError } from '../../base/errors.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { assertValidRequest, type ConformanceRequest, effectiveTagExpression } from './request.ts';

const plain: ConformanceRequest = {
  features: ['features'],
  target: 'reference',
  guest: null,
  roles: {},
  client: null,
  profile: null,
  tags: null,
  seed: 1,
  parallel: null,
  shard: null,
  name: null,
  labDefect: null,
  confirm: true,
};
const table = 'features/compatibility/table.feature';

async function check(asked: Partial<ConformanceRequest>): Promise<void> {
  const request = { ...plain, ...asked };
  const targets = parseTargets(request.target, request.guest);
  await assertValidRequest(request, targets, effectiveTagExpression(request, targets));
}

const refused: readonly (readonly [asked: Partial<ConformanceRequest>, said: RegExp])[] = [
  [
    { features: ['features/compatability'] },
    /no such file, folder or scenario id\. Did you mean features\/compatibility\?/,
  ],
  [{ features: [table, 'features/typo'] }, /^features\/typo: no such file, folder or scenario id\./],
  [{ features: [`${table}:1`] }, /table\.feature:1: no scenario starts at this line\. Scenarios start at \d+, /],
  [{ tags: 'CTL-CMP-07' }, /tags begin with @\. Write --tags "@CTL-CMP-07"/],
  [{ tags: '@CTL-CMP-007' }, /no scenario has @CTL-CMP-007\. Did you mean @CTL-CMP-07\?/],
  [{ features: ['features/identity'], tags: '@CTL-CMP-07' }, /no scenario in features\/identity has these tags/],
  [{ features: ['features/mixed'] }, /need a second implementation\. For example, add --guest/],
  [
    { features: ['features/mixed/old-brokers.feature'], guest: 'reference:new' },
    /of an old release\. For example, add --guest/,
  ],
  [{ features: ['features/identity'], client: 'go' }, /--client-target go is used only in features\/comp/],
  [{ features: [table], guest: 'apache:5.3.3' }, /--guest apache:5\.3\.3 is used only in scenarios tagged @mixed/],
];

for (const [asked, said] of refused)
  test(`the request ${JSON.stringify(asked)} is rejected with advice`, async () => {
    await assert.rejects(check(asked), (thrown) => {
      assert.ok(thrown instanceof SetupError);
      assert.match(thrown.message, said);
      return true;
    });
  });

test('requests that select at least one scenario are accepted', async () => {
  await check({});
  await check({ features: [table], tags: 'not @CTL-CMP-07', client: 'go' });
  await check({ features: ['features/mixed'], guest: 'reference:new' });
});
