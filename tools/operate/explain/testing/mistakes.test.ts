// Each folder golden/logs/mistakes/<mistake>-<release> holds a configuration with one mistake and the output of that
// release when started with it. Paths were changed to /srv/mq; the list of settings and Logback's status lines were
// removed.
import assert from 'node:assert/strict';
import { globSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { causeIds, verboseText } from './text.fixture.ts';

const golden = path.join(projectRoot, 'golden/logs/mistakes');

/**
 * The expected signature and doctor case for each mistake. The case is null if the configuration files alone do not
 * reveal the mistake.
 */
const expected: Readonly<Record<string, readonly [signature: string, doctor: string | null]>> = {
  'address-with-port': ['address-malformed', 'D75/port'],
  'admin-no-namesrv': ['namesrv-not-set', null],
  'controller-addr': ['controller-address-empty', 'D4/empty'],
  'controller-peers': ['controller-peers-missing', 'D2/peers'],
  'controller-self-id': ['controller-not-a-peer', 'D2/self-id'],
  'delay-levels': ['delay-levels', 'D76/unreadable'],
  'dledger-peers': ['dledger-not-a-peer', 'D24/peers'],
  'dledger-self-id': ['dledger-not-a-peer', 'D24/self-id'],
  'empty-epoch-file': ['empty-epoch-file', null],
  'namesrv-commas': ['address-malformed', 'D23/commas'],
  'namesrv-port': ['namesrv-address-invalid', 'D23/port'],
  'no-provider': ['auth-no-provider', 'D62/no-provider'],
  'port-range': ['port-out-of-range', 'D77/port'],
  'port-twice': ['port-in-use', 'D13/within'],
  'queue-file-size': ['queue-file-size', 'D65/former-name'],
  'short-key': ['acl-short-key', 'D68/short-key'],
  'slave-id': ['slave-id', 'D8/slave-id'],
  'store-locked': ['store-locked', null],
  'two-modes': ['two-modes', 'D16/two-modes'],
};

for (const name of readdirSync(golden)) {
  const [, mistake, release] = /^(.*)-([\d.]+)$/.exec(name)!;
  const [signature, doctor] = expected[mistake!]!;
  test(`the logs of ${name} yield the expected cause, linked to the matching doctor finding`, async () => {
    const logs = globSync(path.join(golden, name, '*.{log,out}'));
    assert.equal(causeIds(await explain(logs))[0], signature);
    const [first] = (await explain([path.join(golden, name)], release)).causes;
    const cases = new Set(first!.findings.map(({ rule, caseName }) => `${rule.id}/${caseName}`));
    assert.deepEqual([first!.signature.id, ...cases], doctor === null ? [signature] : [signature, doctor]);
  });
}

test('the report names the faulty line of the configuration file', async () => {
  const text = verboseText(await explain([path.join(golden, 'port-twice-5.3.3')]));
  assert.match(text, /\n {2}config {2}line 11 of broker\.conf: HA port and listen port are both /);
});
