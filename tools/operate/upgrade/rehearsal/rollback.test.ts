import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ConditionFailure } from '../../../base/errors.ts';
import { rehearseRollback } from './rollback.ts';

const contextWith = (awaitFlow: () => Promise<void>) =>
  ({
    userSite: { site: { groups: () => ['g'], replicas: () => [] }, withUserPaths: String },
    upgrade: { load: { awaitFlow } },
    onProgress: () => undefined,
    signal: new AbortController().signal,
  }) as unknown as Parameters<typeof rehearseRollback>[0];

test('a group that does not serve after the trial fails the rollback, and the rehearsal keeps its verdict', async () => {
  const context = contextWith(() => Promise.reject(new ConditionFailure('nothing is delivered')));
  const { result } = await rehearseRollback(context, { restart: () => Promise.resolve(), electable: [] });
  assert.match(result.failure!, /^it could not begin.* nothing is delivered/);
});
