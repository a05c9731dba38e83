import assert from 'node:assert/strict';
import { test } from 'node:test';
import { targetsWithLabDefect } from './lab-defects.ts';
import type { Target } from './target.ts';
import { parseTargets } from './targets.ts';

test('a defect reaches the reference server in every role, and no other target', () => {
  const given = parseTargets('reference:new,apache:4.9.7', 'reference:new', { broker: 'reference:old' });
  const targets = targetsWithLabDefect(given, 'DROPS_TAIL_AT_SWITCH');
  const spec = { role: 'broker', folder: '/f', configFile: '/f/c', hosts: {}, dials: {}, tls: [] } as const;
  const lastArguments = (target: Target) => target.launch(spec).args.slice(-2);
  for (const target of [targets.new, targets.guest!, targets.of('broker', 'old'), targets.of('namesrv', 'new')])
    assert.deepEqual(lastArguments(target), ['--lab-defect', 'DROPS_TAIL_AT_SWITCH']);
  assert.equal(targets.old, given.old);
  assert.equal(targetsWithLabDefect(given, null).new, given.new);
});
