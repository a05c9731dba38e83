import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { agentSourceDigest } from './listen-agent.fixture.ts';
import { listenAgentJar } from './listen-agent.ts';

test("the agent's jar was built from its current sources", () => {
  const isCurrent = readFileSync(listenAgentJar).includes(`Sources: ${agentSourceDigest()}`);
  assert.ok(isCurrent, 'Run node tools/dev/package/build-listen-agent.ts');
});
