import assert from 'node:assert/strict';
import { test } from 'node:test';
import { adviceBasisSentence } from '../../../model/known-issues/advice-basis.ts';
import { rules } from '../rules/index.ts';
import { cases } from './cases.fixture.ts';
import { clusterWithBrokerKeys } from './cluster.fixture.ts';
import { diagnose } from '../diagnose.ts';
import { Deployment } from '../../../model/deployment/deployment.ts';

/** A switch, number or enumeration with its value. An id or a port only corrects a mistake. */
const settingWithValue = /\b(?!brokerId|listenPort)[a-z]+[A-Z]\w+ ?= ?(true|false|\d+\b(?![.:])|[A-Z_]{4})/;
const sentences = (['proved', 'tried', 'source'] as const).map(adviceBasisSentence);

test('every remedy that gives a setting a value says whether runs have proved it', () => {
  const ofCases = rules.flatMap((rule) => Object.values(rule.cases));
  const ofFindings = cases
    .flatMap(({ bad, probes, beside, running, kept }) =>
      diagnose(new Deployment(bad, probes, [], beside?.[0], running?.[0], kept)),
    )
    // These two quote the comparison of releases, which has its own tests.
    .filter(({ caseName }) => caseName !== 'release' && caseName !== 'advised-against')
    .map(({ about }) => about);
  const advising = [...ofCases, ...ofFindings]
    .map(({ remedy }) => remedy)
    .filter((text) => settingWithValue.test(text));
  assert.ok(advising.length > 50);
  const unmarked = advising.filter((text) => !sentences.some((sentence) => text.includes(sentence)));
  assert.deepEqual([...new Set(unmarked)], []);
});

test('a setting counts as proved only against the harm that its trial shows', () => {
  const remedyOf = (caseName: string, keys: Parameters<typeof clusterWithBrokerKeys>[0]) =>
    diagnose(new Deployment(clusterWithBrokerKeys(keys))).find((finding) => finding.caseName === caseName)!.about
      .remedy;
  assert.match(remedyOf('default', { allAckInSyncStateSet: null }), /allAckInSyncStateSet = true.* A real run fails/);
  assert.match(
    remedyOf('acks-all', { allAckInSyncStateSet: null, inSyncReplicas: 2 }),
    /allAckInSyncStateSet = true.* comes from the source code/,
  );
});
