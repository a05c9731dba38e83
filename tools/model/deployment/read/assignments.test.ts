import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PerFileArguments } from './assignments.ts';

const inMap = (within: string) => ({ path: 'k8s/mq.yaml', within, role: 'broker' as const });
const files = [inMap('broker-0'), inMap('broker-1'), { path: 'a.conf', role: 'broker' as const }];

test('a file=value option selects all configurations of a manifest, or one of them by name', () => {
  const texts = ['broker-1=5.1.0', 'mq.yaml=5.3.3', '5.5.0'];
  const versions = new PerFileArguments('--version', texts, files, { roles: true, all: true });
  assert.deepEqual(
    files.map((file) => versions.of(file)?.value),
    ['5.3.3', '5.1.0', '5.5.0'],
  );
  assert.equal(new PerFileArguments('--store', ['broker-0=x'], files).of(files[0]!)?.value, 'x');
  assert.throws(
    () => new PerFileArguments('--store', ['mq.yaml=x'], files),
    /mq\.yaml could be broker-0 or broker-1\.$/,
  );
});
