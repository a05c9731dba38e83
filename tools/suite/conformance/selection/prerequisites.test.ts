import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withEnv } from '../../../base/with-env.fixture.ts';
import { parseTargets } from '../../../lab/targets/targets.ts';
import { unmetPrerequisitesText } from './prerequisites.ts';

/** A machine without Go and Java. */
const bare = { PATH: '/nowhere' };

const plain = { tags: ['@CTL-CMP-07'], clients: [] };
const reference = parseTargets('reference');

test('a run announces how many scenarios the machine or the release cannot support', () =>
  withEnv(bare, async () => {
    assert.equal(await unmetPrerequisitesText([plain], reference), null);
    const withGo = { tags: [], clients: ['go'] };
    assert.equal(
      await unmetPrerequisitesText([plain, withGo, withGo], reference),
      '2 of 3 scenarios cannot run: this machine has no go.',
    );
    const young = { tags: ['@CTL-CFG-11'], clients: [] };
    assert.equal(
      await unmetPrerequisitesText([plain, withGo, young, young], parseTargets('apache:5.1.0')),
      '3 of 4 scenarios cannot run: this machine has no go (1); the tested release lacks the feature that they test (2).',
    );
  }));
